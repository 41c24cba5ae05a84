import type { KubeObject } from '../engine/api/meta/ObjectMeta.ts';
import type { Cluster } from '../engine/Cluster.ts';
import type { KeyValue } from '../engine/etcd/EtcdApi.ts';
import type { ObjectAnswer, ObjectVersion, RelatedRow } from '../protocol/answers.ts';
import { newestMember } from './newestMember.ts';

/** Maximum number of versions returned for an object. */
const VERSIONS_MAX = 200;

type Typed = KubeObject & {
  readonly kind?: string;
  readonly spec?: { readonly selector?: unknown; readonly nodeName?: string };
};

function keyOf(o: Typed): string {
  const { namespace, name } = o.metadata ?? {};
  return namespace ? `${o.kind}/${namespace}/${name}` : `${o.kind}/${name}`;
}

function find(cluster: Cluster, key: string): KeyValue | undefined {
  let found: KeyValue | undefined;
  const tail = key.slice(key.indexOf('/'));
  newestMember(cluster).state.kvs.range('/registry/', '/registry0', (kv) => {
    if (!kv.key.endsWith(tail) || keyOf(kv.value as Typed) !== key) return true;
    found = kv;
    return false;
  });
  return found;
}

function versionOf(kv: KeyValue): unknown {
  const value = kv.value as KubeObject;
  const metadata = { ...value.metadata, resourceVersion: String(kv.modRevision) };
  return { ...value, metadata };
}

/** Returns an object from etcd with its retained history, even if it was deleted. */
export function objectAnswer(cluster: Cluster, key: string): ObjectAnswer | undefined {
  const { history } = newestMember(cluster).state;
  const tail = key.slice(key.indexOf('/'));
  const versions: ObjectVersion[] = [];
  for (let i = history.end - 1; i >= history.first && versions.length < VERSIONS_MAX; i--) {
    const { type, kv, prev } = history.at(i)!;
    const shown = type === 'DELETE' ? prev : kv;
    if (!shown || !kv.key.endsWith(tail) || keyOf(shown.value as Typed) !== key) continue;
    const { cause, root } = kv;
    const change = type === 'DELETE' ? 'DELETED' : prev ? 'MODIFIED' : 'ADDED';
    const resourceVersion = String(kv.modRevision);
    versions.push({ resourceVersion, change, cause, root, object: versionOf(shown) });
  }
  const kv = find(cluster, key);
  if (!kv && versions.length === 0) return undefined;
  return { key, object: kv ? versionOf(kv) : versions[0]!.object, history: versions };
}

/** Matches simple selectors (Service) and `matchLabels`; ignores expressions. */
function selects(o: Typed, labels: Readonly<Record<string, string>>): boolean {
  const selector = o.spec?.selector as Record<string, unknown> | undefined;
  if (!selector) return false;
  const wanted = (selector['matchLabels'] ?? selector) as Record<string, unknown>;
  const keys = Object.keys(wanted);
  return keys.length > 0 && keys.every((k) => wanted[k] === labels[k]);
}

function relationOf(me: Typed, o: Typed): RelatedRow['relation'] | undefined {
  const owners = me.metadata?.ownerReferences ?? [];
  if (owners.some((r) => r.uid === o.metadata?.uid)) return 'owner';
  if (o.metadata?.ownerReferences?.some((r) => r.uid === me.metadata?.uid)) return 'owned';
  const node = o.kind === 'Node' && me.spec?.nodeName === o.metadata?.name;
  if (node || (me.kind === 'Node' && o.spec?.nodeName === me.metadata?.name)) return 'on';
  if (me.metadata?.namespace !== o.metadata?.namespace) return undefined;
  if (o.kind === 'Pod' && selects(me, o.metadata?.labels ?? {})) return 'selects';
  if (me.kind === 'Pod' && selects(o, me.metadata?.labels ?? {})) return 'selectedBy';
  return undefined;
}

/** Owners, owned, selected and selecting objects, and what is on a node. */
export function relatedRows(cluster: Cluster, key: string): readonly RelatedRow[] {
  const me = find(cluster, key)?.value as Typed | undefined;
  const rows: RelatedRow[] = [];
  if (!me) return rows;
  newestMember(cluster).state.kvs.range('/registry/', '/registry0', (kv) => {
    const o = kv.value as Typed;
    const relation = relationOf(me, o);
    if (relation) rows.push({ relation, key: keyOf(o), uid: o.metadata?.uid ?? '' });
  });
  return rows;
}
