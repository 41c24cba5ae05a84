import type { Container, Volume } from '../api/core/pod/containerFields.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import { base64Text } from '../go/base64.ts';

/** A ConfigMap, Secret or claim that a Pod names. */
export interface Reference {
  readonly kind: 'configmap' | 'secret' | 'persistentvolumeclaim';
  readonly name: string;
  readonly optional: boolean;
}

/** Fetched objects by `kind/name`; null when the object does not exist. */
export type Fetched = Readonly<Record<string, KubeObject | null>>;

/** Returns a reference's key in `Fetched`. */
export function referenceKey(r: Pick<Reference, 'kind' | 'name'>): string {
  return `${r.kind}/${r.name}`;
}

function reference(
  kind: Reference['kind'],
  name: string | undefined,
  optional?: boolean,
): Reference {
  return { kind, name: name ?? '', optional: optional ?? false };
}

/** Returns the objects that a container's environment refers to. */
export function envReferences(c: Container): readonly Reference[] {
  const out: Reference[] = [];
  for (const f of c.envFrom ?? []) {
    const { configMapRef: m, secretRef: s } = f;
    if (m) out.push(reference('configmap', m.name, m.optional));
    if (s) out.push(reference('secret', s.name, s.optional));
  }
  for (const e of c.env ?? []) {
    const { configMapKeyRef: m, secretKeyRef: s } = e.valueFrom ?? {};
    if (m) out.push(reference('configmap', m.name, m.optional));
    if (s) out.push(reference('secret', s.name, s.optional));
  }
  return out;
}

/** Returns the objects that a volume refers to. The service account's token volume needs none. */
export function volumeReferences(v: Volume): readonly Reference[] {
  if (isTokenVolume(v)) return [];
  const out: Reference[] = [];
  if (v.configMap) out.push(reference('configmap', v.configMap.name, v.configMap.optional));
  if (v.secret) out.push(reference('secret', v.secret.secretName, v.secret.optional));
  const claim = v.persistentVolumeClaim?.claimName;
  if (claim !== undefined) out.push(reference('persistentvolumeclaim', claim));
  for (const p of v.projected?.sources ?? []) {
    if (p.configMap) out.push(reference('configmap', p.configMap.name, p.configMap.optional));
    if (p.secret) out.push(reference('secret', p.secret.name, p.secret.optional));
  }
  return out;
}

/** Returns whether a volume is the one with the ServiceAccount's token that admission adds. */
export function isTokenVolume(v: Volume): boolean {
  return v.name?.startsWith('kube-api-access-') ?? false;
}

function decoded(data: Readonly<Record<string, string>>): (readonly [string, string])[] {
  return Object.entries(data).map(([key, value]) => [key, base64Text(value)]);
}

/** Returns the values of a ConfigMap or Secret. Only volumes include a ConfigMap's `binaryData`. */
export function dataOf(
  o: KubeObject | null | undefined,
  withBinary = false,
): ReadonlyMap<string, string> {
  const { data = {}, binaryData = {} } = (o ?? {}) as Record<string, Record<string, string>>;
  if (o?.kind === 'Secret') return new Map(decoded(data));
  return new Map([...Object.entries(data), ...(withBinary ? decoded(binaryData) : [])]);
}

/** Returns the credentials in a Secret of one of the two Docker types. */
export function dockerConfigOf(secret: KubeObject | null): string | [] {
  const { type = '' } = (secret ?? {}) as { readonly type?: string };
  return dataOf(secret).get(type.replace('kubernetes.io/docker', '.docker')) ?? [];
}
