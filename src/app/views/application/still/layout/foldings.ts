import type { Application } from '../../../../../protocol/application.ts';
import { namespaceInKey, namespaceKey } from '../../diagram/layout/keys.ts';
import { unitedApplication } from '../../diagram/layout/united.ts';
import { CARDS_MAX, folded } from '../../overview/folded.ts';
import { Graph, type Stack } from '../../overview/Graph.ts';
import { graphOf, STACK_MAX } from '../../overview/graphOf.ts';
import { stopKeys } from '../applicationQuestions.ts';
import type { Stills } from './Stills.ts';

/** Each step folds this share of the cards. */
const STEP = 1 / 12;

const stacksOf = (graph: Graph, keys: readonly string[]): Stack[] => [
  ...new Set(keys.flatMap((key) => graph.homeOf(key)?.stack ?? [])),
];

/** Returns the keys of what is folded last. Changes of many cards would leave nothing to choose. */
function wantedKeys({ states, subject, lit, namespace }: Stills, graph: Graph): string[] {
  const changed = [...states.at(-1)!.changes.objects.keys()];
  return [
    ...states.flatMap(({ findings }) => findings.map(({ at }) => at)),
    ...lit,
    ...[subject, changed].filter((keys) => stacksOf(graph, keys).length <= STACK_MAX).flat(),
    ...(namespace ? [namespaceKey(namespace)] : []),
  ];
}

/**
 * Yields graphs of some states with ever fewer cards. A still picture cannot be unfolded, so the largest Namespace stays open
 * unless another is wanted. A request keeps all its stops.
 */
export function* foldingsOf(stills: Stills, states: readonly Application[]): Generator<Graph> {
  const { namespaces } = unitedApplication(states);
  const whole = graphOf(states);
  const route = stills.states.flatMap(({ journey }) => stopKeys(journey));
  const keys = [...route, ...wantedKeys(stills, whole)];
  const ascending = namespaces.toSorted((a, b) => a.totals.workloads - b.totals.workloads);
  const wanted = keys[0] ? keys : [namespaceKey(ascending.at(-1)!.name)];
  const open = new Set(wanted.map(namespaceInKey));
  let graph = folded(whole, namespaces, wanted);
  yield graph;
  const closed = new Set<string>();
  for (const { name } of ascending) {
    if (open.has(name) || graph.stacks.filter(({ region }) => region === name).length < 2) continue;
    closed.add(name);
    graph = folded(graphOf(states, { isOpen: (ns) => !closed.has(ns.name) }), namespaces, wanted);
    yield graph;
  }
  const stops = stacksOf(whole, route);
  for (let limit = Math.min(CARDS_MAX, graph.cards.length) - 1; limit > 0;) {
    const fewer = folded(whole, namespaces, wanted, limit);
    if (!stops.every((stack) => stack.cards[0]!.totals ?? fewer.stacks.includes(stack))) break;
    yield fewer;
    limit -= Math.ceil(limit * STEP);
  }
  if (stops[0]) yield new Graph(stops, whole.calls);
}
