import { prefixOf } from '../../../engine/apiserver/storage.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { KeyValue } from '../../../engine/etcd/EtcdApi.ts';
import type { ListPage, ListQuestion, ListRow } from '../../../protocol/overview.ts';
import { objectRow } from '../../rows/objectRow.ts';
import type { NodeEntry } from '../../read/ClusterIndex.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Stored } from '../../read/StoredObjects.ts';

const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job'];

/** Kinds that the list of all objects has at its beginning, or not at all. */
const NOT_OTHER = new Set([...WORKLOADS, 'Service', 'Node', 'Pod', 'Event', 'Lease']);

const ROWS_MAX = 200;

/** The words of a search in lower case, and the keys in etcd of its results. */
type Words = readonly string[];
type Paths = readonly string[];

/** Returns the machines that match a word. A complete node name matches only that node. */
function matchingNodes(index: ClusterIndex, word: string): ReadonlySet<string> {
  if (index.machines.some((m) => m.name === word)) return new Set([word]);
  const matches = (m: NodeEntry): boolean =>
    m.name.includes(word) ||
    m.zone.toLowerCase().includes(word) ||
    word === (m.status === 'Ready' ? 'ready' : 'notready') ||
    (word === 'schedulingdisabled' && !m.schedulable);
  return new Set(index.machines.filter(matches).map((m) => m.name));
}

function withoutKind(words: Words, kind: string): Words {
  const name = kind.toLowerCase();
  return words.filter((w) => w !== name && w !== `${name}s`);
}

function nodes(index: ClusterIndex, words: Words): Paths {
  const sets = withoutKind(words, 'Node').map((w) => matchingNodes(index, w));
  const isWell = (m: NodeEntry): number =>
    Number(m.status === 'Ready' && m.schedulable && index.isPowered(m));
  return index.machines
    .filter((m) => m.status !== 'Absent' && sets.every((s) => s.has(m.name)))
    .sort((a, b) => isWell(a) - isWell(b))
    .map((m) => prefixOf('nodes', '') + m.name);
}

const PODS = prefixOf('pods', '');

function podTest(index: ClusterIndex, word: string): (path: string, kv: KeyValue) => boolean {
  const on = matchingNodes(index, word);
  const all = [...index.statuses.values()].map((s) => s.status);
  const statuses = new Set(all.filter((s) => s.toLowerCase().startsWith(word)));
  return (path, kv) =>
    (statuses.size > 0 && statuses.has(index.unready.get(path) ?? 'Running')) ||
    path.includes(word, PODS.length) ||
    (on.size > 0 && on.has((kv.value as Stored).spec?.nodeName ?? ''));
}

function pods(index: ClusterIndex, words: Words): Paths {
  const tests = withoutKind(words, 'Pod').map((word) => podTest(index, word));
  const found = index.objects.paths(PODS, (path, kv) => tests.every((test) => test(path, kv)));
  if (index.unready.size === 0) return found;
  const first: string[] = [];
  const rest: string[] = [];
  for (const path of found) (index.unready.has(path) ? first : rest).push(path);
  return first.concat(rest);
}

function ofKinds(
  { objects }: ClusterIndex,
  words: Words,
  wanted: (kind: string) => boolean,
): Paths {
  const lists = objects.kinds
    .filter((k) => wanted(k.kind))
    .map(({ kind, resource }) => {
      const prefix = prefixOf(resource, '');
      const rest = withoutKind(words, kind);
      return objects.paths(prefix, (path) => rest.every((w) => path.includes(w, prefix.length)));
    });
  return ([] as string[]).concat(...lists);
}

/** Workloads that differ from their desired size come first, then the largest. */
function workloads(index: ClusterIndex, words: Words): Paths {
  return ofKinds(index, words, (kind) => WORKLOADS.includes(kind))
    .map((key) => {
      const { wanted, ready, current } = objectRow(index.objects.at(key)!);
      return { key, wanted, settled: Number(ready === wanted && current <= wanted) };
    })
    .sort((a, b) => a.settled - b.settled || b.wanted - a.wanted)
    .map((w) => w.key);
}

function services(index: ClusterIndex, words: Words): Paths {
  return ofKinds(index, words, (kind) => kind === 'Service');
}

function all(index: ClusterIndex, words: Words): Paths {
  const others = ofKinds(index, words, (kind) => !NOT_OTHER.has(kind));
  return workloads(index, words).concat(
    services(index, words),
    nodes(index, words),
    pods(index, words),
    others,
  );
}

const LISTS = { workloads, pods, nodes, services, all };

function rowOf(index: ClusterIndex, o: Stored, zones: readonly string[]): ListRow {
  const { kind = '', metadata: { namespace = '', name = '' } = {} } = o;
  const head = { kind, namespace, name };
  const node = kind === 'Node' ? index.nodeRow(name) : undefined;
  if (node) return { ...head, node };
  if (kind === 'Pod') {
    const pod = index.podRow(o);
    const isLost = pod.class === 'good' && !index.isServing(o);
    return { ...head, pod: isLost ? { ...pod, class: 'unknown' } : pod };
  }
  if (!WORKLOADS.includes(kind)) return { ...head, object: objectRow(o) };
  const places = index
    .podsOf(o)
    .filter((p) => index.isServing(p))
    .map((p) => index.node(p.spec?.nodeName).zone);
  const byZone = zones.map((zone) => places.filter((z) => z === zone).length);
  return { ...head, object: objectRow(o), byZone };
}

/** The last result, so that scrolling does not repeat the search. */
const cache = new WeakMap<ClusterIndex, { readonly id: string; readonly paths: Paths }>();

/** Searches the objects of a cluster and returns a part of the result. */
export function listPage(cluster: Cluster, q: ListQuestion): ListPage {
  const index = ClusterIndex.of(cluster);
  const id = `${index.version} ${q.of} ${q.search}`;
  const known = cache.get(index);
  // A key such as `Pod/default/web` is a kind and a name.
  const text = q.search.replace(/^([A-Z]\w+)\//, '$1 ');
  const words = [...new Set(text.toLowerCase().match(/\S+/g))];
  const paths = known?.id === id ? known.paths : LISTS[q.of](index, words);
  cache.set(index, { id, paths });
  const zones = [...new Set(index.machines.map((m) => m.zone))].filter((z) => z !== '').sort();
  const part = paths.slice(q.from, q.from + Math.min(q.count, ROWS_MAX));
  const rows = part.map((path) => rowOf(index, index.objects.at(path)!, zones));
  return { total: paths.length, from: q.from, rows, zones };
}
