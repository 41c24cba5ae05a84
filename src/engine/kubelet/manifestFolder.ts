import { parseGoYaml } from '../go/yaml/parseGoYaml.ts';
import { isMap } from '../go/json/jsonValue.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { HASH, SOURCE } from '../api/core/pod/mirror.ts';
import { decode } from '../api/fields/decode.ts';
import { kindOfObject } from '../api/kinds.ts';
import { aggregate } from '../api/meta/FieldError.ts';
import { validateObjectMeta } from '../api/meta/validateObjectMeta.ts';
import type { HostFiles } from '../runtime/files/HostFiles.ts';
import type { FileNode } from '../shell/FileSystem.ts';
import { childPath } from '../shell/paths.ts';
import { hashHex, hashString } from '../sim/hash.ts';
import { apiReference } from '../api/helpers/apiReference.ts';

/** A file that the kubelet cannot run, with its `err` for the journal. */
interface BadManifest {
  readonly error: string;
  readonly line?: number | undefined;
}

/** A file of the kubelet's `staticPodPath`. The uid of its Pod changes with the Pod's content. */
export type Manifest = { readonly path: string; readonly text: string } & (
  | { readonly pod: Pod }
  | BadManifest
);

const TOLERATION = { effect: 'NoExecute', operator: 'Exists' };

/** Derived. */
const parsed = new WeakMap<FileNode, Manifest>();

/** Returns a decoded Pod, or why the text is none. */
function decodePod(text: string): { readonly pod: Pod } | BadManifest {
  const file = parseGoYaml(text);
  if ('error' in file) return file;
  const { apiVersion = '', kind = '' } = (isMap(file.value) ? file.value : {}) as Pod;
  const json = JSON.stringify(file.value);
  if (!kind) return { error: `Object 'Kind' is missing in '${json}'` };
  if (!apiVersion) return { error: `Object 'apiVersion' is missing in '${json}'` };
  const type = kindOfObject(apiVersion, kind);
  const line = file.lineOf([kind === 'Pod' ? 'apiVersion' : 'kind']);
  if (!type) {
    const scheme = 'in scheme "pkg/api/legacyscheme/scheme.go:30"';
    return { error: `no kind "${kind}" is registered for version "${apiVersion}" ${scheme}`, line };
  }
  if (kind !== 'Pod') return { error: `invalid pod: &${kind}{…}`, line };
  const { value, error } = decode(type.fields, file.value, true);
  return error === undefined ? { pod: value as Pod } : { error };
}

/** Models: pkg/kubelet/config/common.go tryDecodeSinglePod, applyDefaults */
function readPod(path: string, text: string, node: string): { readonly pod: Pod } | BadManifest {
  const decoded = decodePod(text);
  if ('error' in decoded) {
    const error = `${path}: couldn't parse as pod(${decoded.error}), please check config file`;
    return { ...decoded, error };
  }
  const { metadata: given = {}, spec: own = {} } = decoded.pod;
  if (!given.name) return { error: 'invalid pod: name is needed for the pod' };
  const uid = hashHex(hashString(JSON.stringify([decoded.pod, node, path]))).repeat(2);
  const metadata = {
    name: `${given.name}-${node}`,
    namespace: given.namespace || 'default',
    uid,
    ...(given.labels && { labels: given.labels }),
    annotations: { ...given.annotations, [HASH]: uid, [SOURCE]: 'file' },
  };
  const spec = { ...own, nodeName: node, tolerations: [...(own.tolerations ?? []), TOLERATION] };
  const kind = kindOfObject('v1', 'Pod')!;
  const pod = kind.prepareForCreate(kind.defaults({ metadata, spec } as Pod)) as Pod;
  const errors = [...validateObjectMeta(metadata, true, kind.validateName), ...kind.validate(pod)];
  if (errors.length > 0) return { error: `invalid pod: ${aggregate(errors)}` };
  const reference = apiReference(pod.spec);
  return reference ? { error: `static pods may not reference ${reference}` } : { pod };
}

/** Reads the manifests in a folder, or a single file. Models: pkg/kubelet/config/file.go */
export function readManifests(host: HostFiles, folder: string, node: string): readonly Manifest[] {
  if (folder === '') return [];
  const names = host.list(folder).filter((name) => !name.startsWith('.'));
  return [folder, ...names.map((name) => childPath(folder, name))].flatMap((path) => {
    const file = host.find(path);
    if (file?.kind !== 'file') return [];
    const { text } = file;
    if (parsed.get(file)?.path !== path)
      parsed.set(file, { path, text, ...readPod(path, text, node) });
    return parsed.get(file)!;
  });
}
