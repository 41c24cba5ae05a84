import type { Application, AppNamespace, AppService } from '../../../../protocol/application.ts';
import type { Setting } from '../diagram/layout/Drawing.ts';
import { nameInKey, namespaceInKey, namespaceKey } from '../diagram/layout/keys.ts';
import { symptomsOf } from '../diagram/layout/symptoms.ts';
import { unitedApplication } from '../diagram/layout/united.ts';
import { partsOf } from '../still/focusedApplication.ts';
import { callsOf } from './callsOf.ts';
import { type Call, type Card, Graph, type Stack } from './Graph.ts';

/** The most workloads behind one disc, and so in a focus. */
export const STACK_MAX = 3;

/** Returns the stack of a card without a disc. */
export function alone(card: Card, region = namespaceInKey(card.key)): Stack {
  return { id: card.key, region, cards: [card], services: [] };
}

/** Returns the one card of a Namespace. */
export function foldedNamespace({ name, totals }: AppNamespace): Stack {
  return alone({ key: namespaceKey(name), name, form: 'namespace', parts: [], totals }, '');
}

/** Returns the Ingresses and the Gateways. A route has its own card only if its Gateway is not drawn. */
function entrancesIn(
  { entrances, gatewayApi }: AppNamespace,
  open: readonly AppNamespace[],
): Stack[] {
  const entrance = ({ key, name }: Pick<Card, 'key' | 'name'>, parts: readonly string[]): Stack =>
    alone({ key, name, form: 'entrance', parts });
  if (!gatewayApi && entrances.length === 0) return [];
  const routes = open.flatMap((ns) => ns.gatewayApi?.routes ?? []);
  const drawn = new Set(open.flatMap((ns) => ns.gatewayApi?.gateways.map(({ key }) => key) ?? []));
  return [
    ...entrances.map((one) => entrance(one, one.tls?.flatMap(({ secret }) => secret || []) ?? [])),
    ...(gatewayApi?.gateways ?? []).map((one) =>
      entrance(one, [
        ...one.listeners.flatMap(({ secrets }) => secrets),
        ...routes
          .filter(({ parents }) => parents.some(({ gateway }) => gateway === one.key))
          .map(({ key }) => key),
      ]),
    ),
    ...(gatewayApi?.routes ?? [])
      .filter(({ parents }) => !parents.some(({ gateway }) => drawn.has(gateway)))
      .map((route) => entrance(route, [])),
  ];
}

/** Puts each Service on the workloads that it selects, or else on that of its name. One that selects too many stands alone. */
function workloadsIn(
  ns: AppNamespace,
  parts: ReadonlyMap<string, string[]>,
  isHidden: boolean,
): Stack[] {
  const stacks = new Map(
    ns.workloads.map((workload) => {
      const { key, name } = workload;
      return [key, alone({ key, name, form: 'workload', parts: parts.get(key) ?? [], workload })];
    }),
  );
  const named = new Map(ns.workloads.toReversed().map(({ name, key }) => [name, key]));
  const behind = ({ name, workloads, elsewhere }: AppService): readonly string[] => {
    if (workloads.length > 0 && !isHidden) return workloads;
    return elsewhere.length === 0 && named.has(name) ? [named.get(name)!] : [];
  };
  const lone: Stack[] = [];
  for (const service of ns.services) {
    const joined = [...new Set(behind(service).flatMap((key) => stacks.get(key) ?? []))];
    const cards = joined.flatMap((stack) => stack.cards);
    const { key, name } = service;
    if (cards.length === 0 || cards.length > STACK_MAX) {
      lone.push(alone({ key, name, form: 'service', parts: [] }));
      continue;
    }
    const stack = {
      ...joined[0]!,
      cards,
      services: [...joined.flatMap((one) => one.services), key],
    };
    for (const card of cards) stacks.set(card.key, stack);
  }
  return [...new Set(stacks.values()), ...lone];
}

/** Returns a card for each Service that is called and does not exist. */
function missingIn(open: readonly AppNamespace[], calls: readonly Call[]): Stack[] {
  const known = new Set(open.flatMap(({ services }) => services.map(({ key }) => key)));
  const read = new Set(open.flatMap((ns) => (ns.unknownKinds?.includes('Service') ? [] : ns.name)));
  return [...new Set(calls.map(({ to }) => to))]
    .filter((key) => key.startsWith('Service/') && !known.has(key) && read.has(namespaceInKey(key)))
    .map((key) => alone({ key, name: nameInKey(key), form: 'missing', parts: [] }));
}

/** What the graph depends on besides the facts. */
interface Choices {
  readonly isOpen?: (namespace: AppNamespace) => boolean;
  readonly reached?: Setting['reached'];
}

/** Returns the graph of one or more states that share a layout. */
export function graphOf(states: readonly Application[], { isOpen, reached }: Choices = {}): Graph {
  const shown = (ns: AppNamespace): AppNamespace => (reached ? symptomsOf(ns, reached) : ns);
  const all = unitedApplication(states).namespaces.map(shown);
  const open = all.filter((ns) => ns.complete && isOpen?.(ns) !== false);
  const parts = new Map<string, string[]>();
  for (const workload of states.flatMap((state) =>
    state.namespaces.flatMap((ns) => shown(ns).workloads),
  ))
    parts.set(workload.key, [...(parts.get(workload.key) ?? []), ...partsOf(workload)]);
  const calls = states.flatMap((state) => callsOf(state, reached));
  const stacks = [
    ...open.flatMap((ns) => [...entrancesIn(ns, open), ...workloadsIn(ns, parts, !!reached)]),
    ...missingIn(open, calls),
    ...all.filter((ns) => !open.includes(ns)).map(foldedNamespace),
  ];
  return new Graph(stacks, calls);
}
