import { base64Bytes } from '../../go/base64.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { mergePatch } from '../../engine/apiserver/patch/mergePatch.ts';
import { parseLabelSelector } from '../../engine/api/helpers/parseLabelSelector.ts';
import { matches } from '../../engine/api/helpers/Requirement.ts';
import { baseName, childPath } from '../../engine/shell/paths.ts';
import { toBytes } from '../../engine/shell/text/bytes.ts';
import { goPattern, patternMistake } from '../../go/regexp.ts';
import type { Env } from '../cli/Command.ts';
import { KubectlError, quoted } from '../client/errors.ts';
import { decodeFile } from '../manifest/decodeManifest.ts';
import { readManifest } from '../manifest/readManifest.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';
import type { Json } from '../print/read.ts';
import { listAt, mapAt, maybeMap, textAt, textsAt } from '../print/read.ts';
import { configMapData } from '../resources/configMapData.ts';
import { contentHash } from '../resources/contentHash.ts';
import { patchLocally } from '../resources/patchLocally.ts';
import type { Resource } from './Resource.ts';
import { rename } from './Resource.ts';
import { transform, updateReferences } from './transformers.ts';

const FILE_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const FIELDS =
  'apiVersion kind metadata resources bases components namespace namePrefix nameSuffix commonLabels labels commonAnnotations images replicas configMapGenerator secretGenerator generatorOptions patches patchesStrategicMerge patchesJson6902'.split(
    ' ',
  );

/** Kinds in the order of the output; `*` is every other kind. */
const ORDER =
  'Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget * MutatingWebhookConfiguration ValidatingWebhookConfiguration'.split(
    ' ',
  );

const DIRECTORIES_MAX = 100;

/** A directory with a kustomization. */
interface Root {
  readonly directory: string;
  readonly env: Pick<Env, 'readFile' | 'listFiles'>;
  /** Directories of the whole build so far. */
  readonly visited: string[];
}

function fileContent({ directory, env }: Root, name: string): string {
  const text = env.readFile?.(childPath(directory, name));
  if (text !== undefined) return text;
  throw new KubectlError(
    `accumulating resources from '${name}': no such file or directory in '${directory}'`,
  );
}

function fileText(root: Root, name: string): string {
  return decodeFile(childPath(root.directory, name), fileContent(root, name));
}

function documents(text: string, source: string): readonly Json[] {
  return readManifest(text).map(({ mistake, value }) => {
    if (mistake) throw new KubectlError(`${source}, line ${mistake.line}: ${mistake.message}`);
    return value as Json;
  });
}

function resourceOf(object: KubeObject, source: string): Resource {
  const name = textAt(object, 'metadata.name');
  if (name !== '' && object.kind) return { object, names: [name] };
  throw new KubectlError(
    `accumulating resources from '${source}': missing kind or metadata.name in object`,
  );
}

function generatedData(root: Root, entry: Json): readonly (readonly [string, string])[] {
  const pair = (text: string): [string, string] => {
    const at = text.indexOf('=');
    if (at <= 0) throw new KubectlError(`invalid literal source ${text}, expected key=value`);
    return [text.slice(0, at), text.slice(at + 1)];
  };
  const lines = textsAt(entry, 'envs').flatMap((name) => fileText(root, name).split(/\r?\n/));
  return [
    ...lines
      .map((l) => l.trimStart())
      .filter((l) => /^[^#]/.test(l))
      .map(pair),
    ...textsAt(entry, 'literals').map((l) => pair(l.replace(/^([^=]*=)(["'])(.*)\2$/s, '$1$3'))),
    ...textsAt(entry, 'files').map((source) => {
      const [key, path] = source.includes('=') ? pair(source) : [baseName(source), source];
      return [key, fileContent(root, path)] as const;
    }),
  ];
}

function generate(root: Root, all: Resource[], k: Json, kind: 'ConfigMap' | 'Secret'): void {
  const isSecret = kind === 'Secret';
  for (const entry of listAt(k, isSecret ? 'secretGenerator' : 'configMapGenerator')) {
    const { name, namespace, behavior = 'create', type = isSecret ? 'Opaque' : undefined } = entry;
    const options = mergePatch(mapAt(k, 'generatorOptions'), mapAt(entry, 'options')) as Json;
    const { labels, annotations, immutable, disableNameSuffixHash } = options;
    const contents = Object.fromEntries(
      generatedData(root, entry).map(([key, v]) => [key, isSecret ? base64Bytes(toBytes(v)) : v]),
    );
    const { data = {}, binaryData } = configMapData(contents);
    if (behavior === 'create') {
      const made = {
        apiVersion: 'v1',
        kind,
        metadata: { name, namespace, labels, annotations },
        data: binaryData && Object.keys(data).length === 0 ? undefined : data,
        binaryData,
        type,
        immutable,
      };
      const object = JSON.parse(JSON.stringify(made)) as KubeObject;
      all.push({ ...resourceOf(object, root.directory), hashed: disableNameSuffixHash !== true });
      continue;
    }
    const old = all.find((r) => r.object.kind === kind && r.names.includes(name as string));
    if (!old)
      throw new KubectlError(
        `merging from generator: ${kind} ${String(name)} does not exist; cannot merge or replace`,
      );
    const kept = (field: string): Json => (behavior === 'merge' ? mapAt(old.object, field) : {});
    old.object = {
      ...old.object,
      data: { ...kept('data'), ...data },
      ...(binaryData && { binaryData: { ...kept('binaryData'), ...binaryData } }),
    } as KubeObject;
  }
}

/** Returns whether a Go pattern matches one of the values from start to end. */
function matchesWhole(pattern: string, values: readonly string[]): boolean {
  const anchored = `^(?:${pattern})$`;
  const mistake = patternMistake(anchored);
  if (mistake) throw new KubectlError(mistake);
  return values.some((value) => goPattern(anchored).test(value));
}

function isTarget({ object, names }: Resource, target: Json): boolean {
  const [version = '', group = ''] = (object.apiVersion ?? '').split('/').reverse();
  const { namespace = 'default', labels = {}, annotations = {} } = object.metadata ?? {};
  const own = {
    group: [group],
    version: [version],
    kind: [object.kind ?? ''],
    name: names,
    namespace: [namespace],
  };
  return (
    Object.entries(own).every(([field, values]) =>
      matchesWhole(textAt(target, field) || '.*', values),
    ) &&
    matches(parseLabelSelector(textAt(target, 'labelSelector')), labels) &&
    matches(parseLabelSelector(textAt(target, 'annotationSelector')), annotations)
  );
}

function applyPatches(root: Root, all: Resource[], entry: Json): void {
  const [path, target] = [textAt(entry, 'path'), maybeMap(entry, 'target')];
  for (const patch of documents(
    path === '' ? textAt(entry, 'patch') : fileText(root, path),
    path || 'patch',
  )) {
    if (Array.isArray(patch) && !target)
      throw new KubectlError('must specify a target for JSON patch');
    const { apiVersion: _, kind, ...body } = patch;
    const { name, namespace: __, ...metadata } = mapAt(patch, 'metadata');
    const found = all.filter((r) =>
      target ? isTarget(r, target) : r.object.kind === kind && r.names.includes(name as string),
    );
    if (!target && found.length !== 1) {
      throw new KubectlError(
        `failed to find unique target for patch ${String(kind)}/${String(name)}`,
      );
    }
    for (const r of found) {
      if (Array.isArray(patch)) r.object = patchLocally(r.object, 'json', patch);
      else if (patch['$patch'] === 'delete') all.splice(all.indexOf(r), 1);
      else r.object = patchLocally(r.object, 'strategic', { ...body, metadata });
    }
  }
}

function kustomizationOf(root: Root): Json {
  const { directory, env, visited } = root;
  if (visited.push(directory) > DIRECTORIES_MAX) {
    throw new KubectlError(
      `cycle detected, or more than ${DIRECTORIES_MAX} directories, from '${visited[0]}'`,
    );
  }
  const name = FILE_NAMES.find((n) => env.readFile?.(childPath(directory, n)) !== undefined);
  if (name === undefined) {
    throw new KubectlError(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${directory}'`,
    );
  }
  const [k] = documents(fileText(root, name), name);
  if (!k) throw new KubectlError(`${name} is empty`);
  const other = Object.keys(k).find((field) => !FIELDS.includes(field));
  if (other !== undefined)
    throw new KubectlError(`not modelled: the field ${quoted(other)} of a kustomization`);
  return k;
}

function local(path: string): string {
  if (!/^(?:https?:|git@|github\.com\/)/.test(path)) return path;
  throw new KubectlError(
    `not modelled: ${path}: this page reaches no network. Download the folder and drop it on the page.`,
  );
}

/** Builds a directory; a component continues with the resources of its parent. */
function build(root: Root, all: Resource[] = []): Resource[] {
  const k = kustomizationOf(root);
  const below = (name: string): Root => ({
    ...root,
    directory: childPath(root.directory, local(name)),
  });
  for (const name of [...textsAt(k, 'resources'), ...textsAt(k, 'bases')]) {
    if (root.env.listFiles?.(below(name).directory)) all.push(...build(below(name)));
    else all.push(...documents(fileText(root, name), name).map((o) => resourceOf(o, name)));
  }
  generate(root, all, k, 'ConfigMap');
  generate(root, all, k, 'Secret');
  for (const name of textsAt(k, 'components')) build(below(name), all);
  const merges = textsAt(k, 'patchesStrategicMerge').map((p) =>
    p.includes('\n') ? { patch: p } : { path: p },
  );
  for (const entry of [...merges, ...listAt(k, 'patches'), ...listAt(k, 'patchesJson6902')])
    applyPatches(root, all, entry);
  transform(all, k);
  updateReferences(all);
  return all;
}

function sortKey({ apiVersion = '', kind = '', metadata }: KubeObject): string {
  const rank = ORDER.indexOf(ORDER.includes(kind) ? kind : '*');
  return `${10 + rank} ${apiVersion} ${kind} ${metadata?.namespace ?? '~'} ${metadata?.name}`;
}

/** Returns the manifest that the kustomization in a directory describes. Models: sigs.k8s.io/kustomize */
export function kustomize(directory: string, env: Root['env']): string {
  const all = build({ directory: local(directory), env, visited: [] });
  const ids = new Set<string>();
  for (const r of all) {
    const { kind, data, binaryData, type } = r.object as Json;
    if (ids.has(sortKey(r.object))) {
      throw new KubectlError(
        `may not add resource with an already registered id: ${r.object.kind}/${r.names.at(-1)}`,
      );
    }
    ids.add(sortKey(r.object));
    if (r.hashed)
      rename(r, `${r.names.at(-1)}-${contentHash({ kind, name: '', data, binaryData, type })}`);
  }
  updateReferences(all);
  const objects = all.map((r) => r.object).sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  return objects.map((o) => goYaml(o)).join('---\n');
}
