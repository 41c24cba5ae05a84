import type { Application } from '../../../../protocol/application.ts';
import type { Brevity } from '../diagram/layout/Drawing.ts';
import { COLUMNS_MAX } from '../diagram/layout/frames.ts';
import { namespaceInKey } from '../diagram/layout/keys.ts';
import type { Graph, Home, Stack } from '../overview/Graph.ts';
import { narrowedApplication, ownerByName } from '../still/focusedApplication.ts';

/** The part of an application that is drawn in detail. */
export interface Focus {
  /** The key of its card, or of an object that has none of its own, such as an unused or a shared ConfigMap. */
  readonly key: string;
  readonly stack: Stack | undefined;
  /** The keys of all that is drawn in detail. */
  readonly kept: ReadonlySet<string>;
}

/** An application with its graph. */
interface Mapped {
  readonly all: Application;
  readonly graph: Graph;
}

/** Returns the card whose focus shows an object. A name without a Service is shown with what calls it. */
export function homeFor({ all, graph }: Mapped, key: string): Home | undefined {
  const isOwned = /^(?:Pod|ReplicaSet|Job|EndpointSlice)\//.test(key);
  const home =
    graph.homeOf(key) ?? (isOwned ? graph.homeOf(ownerByName(all, key) ?? '') : undefined);
  if (home?.card.form !== 'missing') return home;
  return graph.homeOf(graph.links.find(({ to }) => to === home.stack.id)?.from ?? '');
}

/** Returns all stacks that use an object, such as a Secret or a NetworkPolicy. */
export function stacksUsing({ stacks }: Graph, key: string): Stack[] {
  return stacks.filter(({ cards }) => cards.some(({ parts }) => parts.includes(key)));
}

const keysOf = ({ services, cards }: Stack): string[] => [
  ...services,
  ...cards.flatMap(({ key, parts }) => [key, ...parts]),
];

/** Returns the focus on the workloads that share an object, unless they are too many for one row. */
export function sharedFocusOf(graph: Graph, key: string): Focus | undefined {
  const users = stacksUsing(graph, key);
  const cards = users.flatMap((user) => user.cards);
  return users.length > 1 && cards.length <= COLUMNS_MAX && cards.every(({ workload }) => workload)
    ? { key, stack: undefined, kept: new Set(users.flatMap(keysOf)) }
    : undefined;
}

interface Choices {
  /** While causes are hidden, the whole shelf is drawn, because it must not tell what a workload uses. */
  readonly hidesUses?: boolean;
  /** The keys of what a Namespace's frame shows: its rules, and what these have refused. */
  readonly onFrames?: readonly string[];
}

/** Returns the focus that shows an object, if there is one. */
export function focusOf(
  mapped: Mapped,
  key: string,
  { hidesUses, onFrames = [] }: Choices = {},
): Focus | undefined {
  const home = homeFor(mapped, key);
  const name = namespaceInKey(key);
  const { shelf = [], gatewayApi } = mapped.all.namespaces.find((ns) => ns.name === name) ?? {};
  if (!home) {
    const isDrawn =
      onFrames.includes(key) ||
      [...shelf, ...(gatewayApi?.grants ?? [])].some((item) => item.key === key);
    return isDrawn ? { key, stack: undefined, kept: new Set([key]) } : undefined;
  }
  const { card, stack } = home;
  if (card.totals) return undefined;
  const kept = new Set([...keysOf(stack), ...(hidesUses ? shelf.map((item) => item.key) : [])]);
  return { key: card.key, stack, kept };
}

/** Returns a state with only the subject of a focus, and with the calls that enter and leave it. */
export function withinFocus(state: Application, { kept, stack }: Focus): Application {
  const hasGrants = !stack || stack.cards[0]!.form === 'entrance';
  return {
    namespaces: narrowedApplication(state, kept).namespaces.map(({ gatewayApi, ...ns }) =>
      hasGrants && gatewayApi ? { ...ns, gatewayApi } : ns,
    ),
    calls: state.calls.filter(({ from, service }) => kept.has(from) || kept.has(service)),
  };
}

/** Returns where the details end if the objects behind the subject are drawn as cards. */
export function endsOf({ stack }: Focus, { links }: Graph): Brevity['endsAt'] {
  const { form, key } = stack?.cards[0] ?? {};
  if (form === 'entrance') return 'entrances';
  return form === 'service' && links.some(({ from }) => from === key) ? 'services' : undefined;
}
