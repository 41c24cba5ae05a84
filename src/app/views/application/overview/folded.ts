import type { AppNamespace } from '../../../../protocol/application.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { namespaceInKey } from '../diagram/layout/keys.ts';
import { type Card, Graph, type Stack } from './Graph.ts';
import { alone, foldedNamespace } from './graphOf.ts';

export const CARDS_MAX = 40;
const REGIONS_MAX = 6;

/** Helm charts give their Pods the name of the release in this label. */
export const RELEASE_LABEL = 'app.kubernetes.io/instance=';

const cardsIn = (stacks: readonly Stack[]): Card[] => stacks.flatMap(({ cards }) => cards);

/** Returns one card in place of some stacks of a region. */
function merged(stacks: readonly Stack[], card: Pick<Card, 'key' | 'name' | 'form'>): Stack {
  const cards = cardsIn(stacks);
  const totals = { workloads: 0, pods: 0, ready: 0 };
  for (const { workload, totals: own } of cards) {
    totals.workloads += own?.workloads ?? Number(workload !== undefined);
    totals.pods += own?.pods ?? workload?.wanted ?? 0;
    totals.ready += own?.ready ?? Math.min(workload?.ready ?? 0, workload?.wanted ?? 0);
  }
  const parts = [
    ...stacks.flatMap(({ services }) => services),
    ...cards.flatMap(({ key, parts: own }) => [key, ...own]),
  ];
  return alone({ ...card, parts, totals }, stacks[0]!.region);
}

/** Folds the largest Namespaces first, and wanted ones only if they are too many. The only one stays open. */
function withFewerNamespaces(
  stacks: readonly Stack[],
  namespaces: readonly AppNamespace[],
  wanted: readonly string[],
  limit: number,
): Stack[] {
  const open = groupedBy(stacks, ({ region }) => region);
  const closed = open.get('') ?? [];
  open.delete('');
  const names = [...new Set(wanted.map(namespaceInKey))].filter((name) => open.has(name));
  const size = (name: string): number => cardsIn(open.get(name)!).length;
  const others = [...open.keys()].filter((name) => !names.includes(name)).reverse();
  const candidates = [...others.sort((a, b) => size(b) - size(a)), ...names.toReversed()];
  let count = cardsIn(stacks).length;
  for (const name of open.size > 1 ? candidates : []) {
    const hasRegions = open.size + Math.sign(closed.length) <= REGIONS_MAX;
    if (hasRegions && (count <= limit || names.includes(name))) break;
    count -= size(name) - 1;
    open.delete(name);
    closed.push(foldedNamespace(namespaces.find((ns) => ns.name === name)!));
  }
  return [...[...open.values()].flat(), ...closed];
}

function withFewerReleases(
  stacks: readonly Stack[],
  wanted: ReadonlySet<Stack>,
  limit: number,
): readonly Stack[] {
  const releases = groupedBy(stacks, ({ region, cards }) => {
    const label = cards[0]!.workload?.labels.find((one) => one.startsWith(RELEASE_LABEL));
    return label ? `${region}/${label.slice(RELEASE_LABEL.length)}` : '';
  });
  let rest = stacks;
  for (const [name, own] of [...releases].sort(([, a], [, b]) => b.length - a.length)) {
    if (cardsIn(rest).length <= limit || own.length < 2) break;
    if (name === '' || own.some((stack) => wanted.has(stack))) continue;
    const card = { key: `release/${name}`, name: name.split('/')[1]!, form: 'release' } as const;
    rest = [...rest.filter((stack) => !own.includes(stack)), merged(own, card)];
  }
  return rest;
}

/** Counts the least important cards of each region on one card. */
function withRest(
  stacks: readonly Stack[],
  weightOf: (stack: Stack) => number,
  limit: number,
): readonly Stack[] {
  const regions = new Set<string>();
  const dropped = new Set<Stack>();
  let count = cardsIn(stacks).length;
  for (const stack of stacks.toReversed().sort((a, b) => weightOf(a) - weightOf(b))) {
    if (count + regions.size <= limit) break;
    count -= stack.cards.length;
    regions.add(stack.region);
    dropped.add(stack);
  }
  const rests = [...groupedBy([...dropped], ({ region }) => region)].map(([region, own]) =>
    own.length === 1 && own[0]!.cards.length === 1
      ? own[0]!
      : merged(own, { key: `rest/${region}/`, name: `+${cardsIn(own).length}`, form: 'rest' }),
  );
  return [...stacks.filter((stack) => !dropped.has(stack)), ...rests];
}

/**
 * Returns a graph with at most `limit` cards. It folds Namespaces, then Helm releases, and then the cards
 * with the fewest calls. The cards of the `wanted` keys go last, the first of them last of all.
 */
export function folded(
  graph: Graph,
  namespaces: readonly AppNamespace[],
  wanted: readonly string[],
  limit = CARDS_MAX,
): Graph {
  const regions = new Set(graph.stacks.map(({ region }) => region));
  if (graph.cards.length <= limit && regions.size <= REGIONS_MAX) return graph;
  const kept = new Set(wanted.flatMap((key) => graph.homeOf(key)?.stack ?? []));
  const calls = new Map<Stack | undefined, number>();
  for (const key of graph.links.flatMap(({ from, to }) => [from, to])) {
    const stack = graph.homeOf(key)?.stack;
    calls.set(stack, (calls.get(stack) ?? 0) + 1);
  }
  const most = graph.links.length + 1;
  const weightOf = (stack: Stack): number =>
    kept.has(stack) ? 2 * most : stack.cards[0]!.totals ? most : (calls.get(stack) ?? 0);
  const fewer = withFewerReleases(
    withFewerNamespaces(graph.stacks, namespaces, wanted, limit),
    kept,
    limit,
  );
  return new Graph(withRest(fewer, weightOf, limit), graph.calls);
}
