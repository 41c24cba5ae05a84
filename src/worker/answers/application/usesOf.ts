import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { AppUse } from '../../../protocol/application.ts';

type PodSpec = NonNullable<Pod['spec']>;
type Container = NonNullable<PodSpec['containers']>[number];
type Volume = NonNullable<PodSpec['volumes']>[number];

/** The ConfigMap that every Namespace gets for the tokens of its Pods. */
export const ROOT_CA = 'kube-root-ca.crt';

/** A ConfigMap, Secret or claim in a volume. */
interface Source {
  readonly object: string;
  readonly optional: boolean;
  /** The keys that become files; undefined for all. */
  readonly items: readonly { readonly key?: string; readonly path?: string }[] | undefined;
}

type Reference = Partial<Pick<Source, 'optional' | 'items'>> & { readonly name?: string };

function source(kind: string, namespace: string, ref: Reference | undefined): readonly Source[] {
  if (!ref?.name || (kind === 'ConfigMap' && ref.name === ROOT_CA)) return [];
  const { name, optional = false, items } = ref;
  return [{ object: `${kind}/${namespace}/${name}`, optional, items }];
}

function sourcesOf(v: Volume, namespace: string): readonly Source[] {
  const claim = { name: v.persistentVolumeClaim?.claimName ?? '' };
  return [
    ...source('PersistentVolumeClaim', namespace, claim),
    ...source('ConfigMap', namespace, v.configMap),
    ...source('Secret', namespace, { ...v.secret, name: v.secret?.secretName ?? '' }),
    ...(v.projected?.sources ?? []).flatMap((p) => [
      ...source('ConfigMap', namespace, p.configMap),
      ...source('Secret', namespace, p.secret),
    ]),
  ];
}

/** Returns a Pod's containers in starting order, each with its field in the spec. */
export function containersOf(spec: PodSpec) {
  return (['initContainers', 'containers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i) => ({ container, field: [list, i] })),
  );
}

/** Returns the ConfigMaps, Secrets and claims that a container mounts. */
export function mountedSources(spec: PodSpec, c: Container, namespace: string) {
  return (c.volumeMounts ?? []).flatMap(({ name, mountPath: path = '', subPath = '' }) => {
    const volume = spec.volumes?.find((v) => v.name === name);
    return (volume ? sourcesOf(volume, namespace) : []).map((s) => ({ ...s, path, subPath }));
  });
}

function variableSources({ env = [], envFrom = [] }: Container, namespace: string) {
  const pairs = [
    ...envFrom.map((e) => [e.configMapRef, e.secretRef]),
    ...env.map(({ valueFrom }) => [valueFrom?.configMapKeyRef, valueFrom?.secretKeyRef]),
  ];
  return pairs.flatMap(([configMap, secret]) => [
    ...source('ConfigMap', namespace, configMap),
    ...source('Secret', namespace, secret),
  ]);
}

/** Returns the objects that a Pod's spec uses, once for each way of use. */
export function usesOf(spec: PodSpec, namespace: string): readonly AppUse[] {
  const uses = new Map<string, AppUse>();
  const add = ({ object, optional }: Source, how: AppUse['how'], path: string): void => {
    const old = uses.get(`${object} ${how}`) ?? { object, how, path, optional };
    uses.set(`${object} ${how}`, { ...old, optional: old.optional && optional });
  };
  const addVolume = (s: Source, path: string): void =>
    add(s, s.object.startsWith('PersistentVolumeClaim/') ? 'disk' : 'files', path);
  for (const c of [...(spec.containers ?? []), ...(spec.initContainers ?? [])]) {
    for (const s of variableSources(c, namespace)) add(s, 'env', '');
    for (const s of mountedSources(spec, c, namespace)) addVolume(s, s.path);
  }
  // A Pod also waits for the volumes that no container mounts.
  for (const v of spec.volumes ?? []) for (const s of sourcesOf(v, namespace)) addVolume(s, '');
  return [...uses.values()];
}
