import { ALTERNATIVES, KINDS } from '../../api/kinds.ts';
import { sha256 } from '@noble/hashes/sha2.js';
import type { Kind } from '../../api/Kind.ts';
import { apiVersionOf } from '../../api/Kind.ts';
import { base64Bytes } from '../../go/base64.ts';
import { endpointOf } from '../subresources/endpoints.ts';
import type { OtherResource } from './otherResources.ts';
import { OTHER_RESOURCES } from './otherResources.ts';

/** Models: meta/v1 APIResource */
export interface ApiResource {
  readonly name: string;
  readonly singularName: string;
  readonly namespaced: boolean;
  readonly group?: string;
  readonly version?: string;
  readonly kind: string;
  readonly verbs: readonly string[];
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly storageVersionHash?: string;
}

/** Groups in order of priority, and the resources of each group version. */
export interface Catalogue {
  readonly groups: readonly string[];
  readonly resources: ReadonlyMap<string, readonly ApiResource[]>;
  /** The group versions whose server is unavailable. */
  readonly stale?: readonly string[];
}

const ALL = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'];
const VERBS: Readonly<Record<string, string>> = {
  GET: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};

/** Subresources that a kind may serve. */
const SUBRESOURCES = [
  'approval',
  'attach',
  'binding',
  'ephemeralcontainers',
  'eviction',
  'exec',
  'finalize',
  'log',
  'portforward',
  'proxy',
  'resize',
  'scale',
  'status',
  'token',
];

/** Subresources whose kind differs from their parent's. */
const SPOKEN: Readonly<Record<string, Partial<ApiResource>>> = {
  'pods/attach': { kind: 'PodAttachOptions' },
  'pods/binding': { kind: 'Binding' },
  'pods/eviction': { group: 'policy', version: 'v1', kind: 'Eviction' },
  'pods/exec': { kind: 'PodExecOptions' },
  'pods/portforward': { kind: 'PodPortForwardOptions' },
  'pods/proxy': { kind: 'PodProxyOptions' },
  'nodes/proxy': { kind: 'NodeProxyOptions' },
  'services/proxy': { kind: 'ServiceProxyOptions' },
  'serviceaccounts/token': { group: 'authentication.k8s.io', version: 'v1', kind: 'TokenRequest' },
};
const SCALE = { group: 'autoscaling', version: 'v1', kind: 'Scale' };

function utf8(text: string): Uint8Array {
  return Uint8Array.from(text, (c) => c.charCodeAt(0));
}

/**
 * Returns the hash that shows whether another server can read the stored objects.
 * Models: StorageVersionHash
 */
export function storageVersionHash(group: string, version: string, kind: string): string {
  return base64Bytes(sha256(utf8(`${group}/${version}/${kind}`)).slice(0, 8));
}

function subresource(kind: Kind, name: string): ApiResource[] {
  const e = endpointOf(kind, name);
  if (!e) return [];
  const full = `${kind.resource}/${name}`;
  return [
    {
      name: full,
      singularName: '',
      namespaced: kind.namespaced,
      kind: kind.kind,
      ...(name === 'scale' ? SCALE : SPOKEN[full]),
      verbs: e.methods.flatMap((m) => VERBS[m] ?? []).sort(),
    },
  ];
}

/** Some kinds are stored in a version that is not served. */
function storedVersion(kind: Kind): string {
  return /^(CustomResourceDefinition|MutatingAdmissionPolicy)/.test(kind.kind)
    ? 'v1beta1'
    : kind.version;
}

function ofKind(kind: Kind): readonly ApiResource[] {
  const { categories, shortNames } = kind;
  const own: ApiResource = {
    name: kind.resource,
    singularName: kind.singular,
    namespaced: kind.namespaced,
    kind: kind.kind,
    verbs: kind.kind === 'Namespace' ? ALL.filter((v) => v !== 'deletecollection') : ALL,
    ...(shortNames.length > 0 ? { shortNames } : {}),
    ...(categories ? { categories } : {}),
    storageVersionHash: storageVersionHash(kind.group, storedVersion(kind), kind.kind),
  };
  return [own, ...SUBRESOURCES.flatMap((s) => subresource(kind, s))];
}

function ofOther(o: OtherResource): readonly ApiResource[] {
  const { resource: name, namespaced = false, kind, verbs, shortNames } = o;
  return [
    {
      name,
      singularName: kind.toLowerCase(),
      namespaced,
      kind,
      verbs,
      ...(shortNames && { shortNames }),
    },
  ];
}

let served: ReadonlyMap<string, readonly ApiResource[]> | undefined;

function collect(): ReadonlyMap<string, readonly ApiResource[]> {
  const out = new Map<string, ApiResource[]>();
  const add = (apiVersion: string, list: readonly ApiResource[]): void => {
    out.set(apiVersion, [...(out.get(apiVersion) ?? []), ...list]);
  };
  for (const k of KINDS) add(apiVersionOf(k), ofKind(k));
  for (const a of ALTERNATIVES) add(a.apiVersion, ofKind(a.stored));
  for (const o of OTHER_RESOURCES) add(o.apiVersion, ofOther(o));
  for (const list of out.values()) list.sort((x, y) => (x.name < y.name ? -1 : 1));
  return out;
}

/** Returns the served resources by group version. */
export function servedResources(): ReadonlyMap<string, readonly ApiResource[]> {
  served ??= collect();
  return served;
}
