import { kindOfObject } from '../../engine/api/kinds.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { mergePatch } from '../../engine/apiserver/patch/mergePatch.ts';
import { KubectlError } from '../client/errors.ts';
import type { Json } from '../print/read.ts';
import { listAt, mapAt, maybeMap, textAt } from '../print/read.ts';
import type { Resource } from './Resource.ts';
import { mapDeep, rename } from './Resource.ts';

const SCALED = /^(?:Deployment|ReplicaSet|StatefulSet|ReplicationController)$/;

/** Fields that refer to another object, with its kind; '' when a field `kind` is beside them. */
const REFERENCES: readonly (readonly [RegExp, string])[] = [
  [/\.configMap(?:Ref|KeyRef)?\.name$/, 'ConfigMap'],
  [/\.(?:secret(?:Ref|KeyRef)?|imagePullSecrets)\.name$|\.secretName$/, 'Secret'],
  [/\.claimName$/, 'PersistentVolumeClaim'],
  [/\.volumeName$/, 'PersistentVolume'],
  [/\.storageClassName$/, 'StorageClass'],
  [/\.priorityClassName$/, 'PriorityClass'],
  [/\.serviceAccountName$/, 'ServiceAccount'],
  [/\.serviceName$|\.service\.name$/, 'Service'],
  [/\.(?:roleRef|subjects|scaleTargetRef)\.name$/, ''],
];

function set(r: Resource, path: string, value: unknown): void {
  const patch = path.split('.').reduceRight((inner, key) => ({ [key]: inner }), value);
  r.object = mergePatch(r.object, patch) as KubeObject;
}

function templatesOf({ kind = '' }: KubeObject): readonly string[] {
  if (kind === 'CronJob') return ['spec.jobTemplate.', 'spec.jobTemplate.spec.template.'];
  return SCALED.test(kind) || kind === 'DaemonSet' || kind === 'Job' ? ['spec.template.'] : [];
}

function addMetadata(r: Resource, field: string, pairs: Json, inTemplates: boolean): void {
  if (Object.keys(pairs).length === 0) return;
  for (const at of ['', ...(inTemplates ? templatesOf(r.object) : [])])
    set(r, `${at}metadata.${field}`, pairs);
}

function addLabels(r: Resource, entry: Json): void {
  const [pairs, selects] = [mapAt(entry, 'pairs'), entry['includeSelectors'] === true];
  addMetadata(r, 'labels', pairs, selects || entry['includeTemplates'] === true);
  if (!selects || Object.keys(pairs).length === 0) return;
  const { kind = '' } = r.object;
  if (kind === 'Service' || kind === 'ReplicationController') set(r, 'spec.selector', pairs);
  else if (SCALED.test(kind) || kind === 'DaemonSet') set(r, 'spec.selector.matchLabels', pairs);
  r.object = mapDeep(r.object, (map, path) => {
    if (path.endsWith('.volumeClaimTemplates.metadata')) return mergePatch(map, { labels: pairs });
    const isSelector =
      /\.(?:podS|labelS|s)elector\.matchLabels$/.test(path) && kind !== 'PersistentVolumeClaim';
    return isSelector ? { ...map, ...pairs } : map;
  });
}

function changedImage(image: string, entry: Json): string {
  const [, name, version = ''] = /^(.*?)((?::[^:/@]*)?(?:@.*)?)$/.exec(image) ?? [];
  if (name !== entry['name']) return image;
  if (typeof entry['newTag'] === 'number') {
    throw new KubectlError(
      'invalid Kustomization: json: cannot unmarshal number into Go struct field Image.images.newTag of type string',
    );
  }
  const [tag, digest] = [textAt(entry, 'newTag'), textAt(entry, 'digest')];
  return `${textAt(entry, 'newName') || name}${(tag && `:${tag}`) + (digest && `@${digest}`) || version}`;
}

/** Applies namespace, name affixes, labels, annotations, replicas and images of a kustomization. */
export function transform(all: readonly Resource[], k: Json): void {
  const namespace = textAt(k, 'namespace');
  const common = { pairs: maybeMap(k, 'commonLabels'), includeSelectors: true };
  for (const r of all) {
    const { apiVersion = '', kind = '' } = r.object;
    if (namespace !== '' && kind === 'Namespace') rename(r, namespace);
    if (namespace !== '' && kindOfObject(apiVersion, kind)?.namespaced !== false)
      set(r, 'metadata.namespace', namespace);
    if (!/^(?:Namespace|CustomResourceDefinition|APIService)$/.test(kind)) {
      rename(
        r,
        textAt(k, 'namePrefix') + textAt(r.object, 'metadata.name') + textAt(k, 'nameSuffix'),
      );
    }
    for (const entry of [...listAt(k, 'labels'), common]) addLabels(r, entry);
    addMetadata(r, 'annotations', mapAt(k, 'commonAnnotations'), true);
    r.object = mapDeep(r.object, (map, path) =>
      /\.(?:c|initC)ontainers$/.test(path) && typeof map['image'] === 'string'
        ? { ...map, image: listAt(k, 'images').reduce(changedImage, map['image']) }
        : map,
    );
  }
  for (const entry of listAt(k, 'replicas')) {
    const name = textAt(entry, 'name');
    const found = all.filter((r) => SCALED.test(r.object.kind ?? '') && r.names.includes(name));
    if (found.length === 0)
      throw new KubectlError(
        `resource with name ${name} does not match a config that has replicas`,
      );
    for (const r of found) set(r, 'spec.replicas', entry['count']);
  }
}

/** Changes references to the current names of the resources. */
export function updateReferences(all: readonly Resource[]): void {
  for (const r of all) {
    const near = (other: Resource): boolean =>
      other.object.metadata?.namespace === r.object.metadata?.namespace;
    r.object = mapDeep(r.object, (map, path) => {
      for (const [key, name] of Object.entries(map)) {
        const kind = REFERENCES.find(([field]) => field.test(`${path}.${key}`))?.[1];
        if (kind === undefined) continue;
        const found = all.filter(
          (x) => x.object.kind === (kind || map['kind']) && x.names.includes(name as string),
        );
        const to = (found.find(near) ?? found[0])?.object.metadata;
        if (to) map[key] = to.name;
        if (to?.namespace && path === '.subjects') map['namespace'] = to.namespace;
      }
      return map;
    });
  }
}
