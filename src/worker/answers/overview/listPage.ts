import type { ListPage, ListQuestion, ListRow } from '../../../protocol/overview.ts';
import type { Source } from '../../read/Internals.ts';
import type { NameFilter, Stored } from '../../read/ObjectSource.ts';
import { objectRow } from '../../rows/objectRow.ts';
import type { NodeEntry } from '../../read/ClusterIndex.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';

const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job'];

/** Kinds that the list of all objects has at its beginning, or not at all. */
const NOT_OTHER = new Set([...WORKLOADS, 'Service', 'Node', 'Pod', 'Event', 'Lease']);

const ROWS_MAX = 200;

/** The words of a search in lower case. */
type Words = readonly string[];

/** The results of a search: runs of full names, each of one resource. */
type Found = readonly { readonly resource: string; readonly names: readonly string[] }[];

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

function nodes(index: ClusterIndex, words: Words): Found {
  const sets = withoutKind(words, 'Node').map((w) => matchingNodes(index, w));
  const isWell = (m: NodeEntry): number =>
    Number(m.status === 'Ready' && m.schedulable && m.isPowered);
  const names = index.machines
    .filter((m) => m.status !== 'Absent' && sets.every((s) => s.has(m.name)))
    .sort((a, b) => isWell(a) - isWell(b))
    .map((m) => m.name);
  return [{ resource: 'nodes', names }];
}

function podTest(index: ClusterIndex, word: string): NameFilter {
  const on = matchingNodes(index, word);
  const all = [...index.statuses.values()].map((s) => s.status);
  const statuses = new Set(all.filter((s) => s.toLowerCase().startsWith(word)));
  return (name, pod) =>
    (statuses.size > 0 && statuses.has(index.unready.get(name) ?? 'Running')) ||
    name.includes(word) ||
    (on.size > 0 && on.has(pod.spec?.nodeName ?? ''));
}

function pods(index: ClusterIndex, words: Words): Found {
  const tests = withoutKind(words, 'Pod').map((word) => podTest(index, word));
  const names = index.source.names('pods', '', (name, pod) =>
    tests.every((test) => test(name, pod)),
  );
  if (index.unready.size === 0) return [{ resource: 'pods', names }];
  const first: string[] = [];
  const rest: string[] = [];
  for (const name of names) (index.unready.has(name) ? first : rest).push(name);
  return [first, rest].map((part) => ({ resource: 'pods', names: part }));
}

function ofKinds(index: ClusterIndex, words: Words, wanted: (kind: string) => boolean): Found {
  return index.objects.kinds
    .filter((k) => wanted(k.kind))
    .map(({ kind, resource }) => {
      const rest = withoutKind(words, kind);
      const accepts = (name: string): boolean => rest.every((w) => name.includes(w));
      return { resource, names: index.source.names(resource, '', accepts) };
    });
}

/** Workloads that differ from their desired size come first, then the largest. */
function workloads(index: ClusterIndex, words: Words): Found {
  return ofKinds(index, words, (kind) => WORKLOADS.includes(kind))
    .flatMap(({ resource, names }) =>
      names.map((name) => {
        const { wanted, ready, current } = objectRow(index.source.entry(resource, name)!.object);
        return { resource, name, wanted, settled: Number(ready === wanted && current <= wanted) };
      }),
    )
    .sort((a, b) => a.settled - b.settled || b.wanted - a.wanted)
    .map(({ resource, name }) => ({ resource, names: [name] }));
}

function services(index: ClusterIndex, words: Words): Found {
  return ofKinds(index, words, (kind) => kind === 'Service');
}

function all(index: ClusterIndex, words: Words): Found {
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
const cache = new WeakMap<ClusterIndex, { readonly id: string; readonly found: Found }>();

/** Searches the objects of a cluster and returns a part of the result. */
export function listPage(source: Source, q: ListQuestion): ListPage {
  const index = ClusterIndex.of(source);
  const id = `${index.version} ${q.of} ${q.search}`;
  const known = cache.get(index);
  // A key such as `Pod/default/web` is a kind and a name.
  const text = q.search.replace(/^([A-Z]\w+)\//, '$1 ');
  const words = [...new Set(text.toLowerCase().match(/\S+/g))];
  const found = known?.id === id ? known.found : LISTS[q.of](index, words);
  cache.set(index, { id, found });
  const zones = [...new Set(index.machines.map((m) => m.zone))].filter((z) => z !== '').sort();
  const until = q.from + Math.min(q.count, ROWS_MAX);
  const rows: ListRow[] = [];
  let total = 0;
  for (const { resource, names } of found) {
    for (const name of names.slice(Math.max(0, q.from - total), Math.max(0, until - total)))
      rows.push(rowOf(index, source.entry(resource, name)!.object, zones));
    total += names.length;
  }
  return { total, from: q.from, rows, zones };
}
