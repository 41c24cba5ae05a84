import { equalJson } from '../../../../../engine/go/json/jsonValue.ts';
import type {
  AppEntrance,
  Application,
  AppNamespace,
  AppService,
  AppWorkload,
} from '../../../../../protocol/application.ts';
import { kindAndName, parseKey } from '../../../../../protocol/keys.ts';
import { workloadsOf } from '../../diagram/changes/withGonePods.ts';
import type { Brevity } from '../../diagram/layout/Drawing.ts';
import { COLUMNS_MAX } from '../../diagram/layout/frames.ts';
import { namespaceInKey } from '../../diagram/layout/keys.ts';
import { unitedApplication } from '../../diagram/layout/united.ts';
import { isOpenToOutside } from '../../diagram/layout/units.ts';
import { endsOf, type Focus, focusOf, homeFor, withinFocus } from '../../focus/Focus.ts';
import type { Card, Graph } from '../../overview/Graph.ts';
import { graphOf } from '../../overview/graphOf.ts';
import { stopKeys } from '../applicationQuestions.ts';
import { connectedKeys, narrowedApplication } from '../focusedApplication.ts';
import type { Stills, StillState } from './Stills.ts';

/** What is left of the states at one step of dropping. */
export interface Cut {
  readonly states: readonly Application[];
  readonly brevity?: Brevity;
  /** Details that are unrelated to the subject are left out, such as images and ports. */
  readonly lacksDetails?: boolean;
  /** The states have only this part of a graph. Its neighbors get cards, and so do the `others`. */
  readonly part?: {
    readonly focus: Focus;
    readonly graph: Graph;
    readonly others: readonly Card[];
  };
}

/** Counts the workloads of all states. Those of a Namespace that was not read are too many. */
export function workloadCount(states: readonly Application[]): number {
  const all = unitedApplication(states);
  return all.namespaces.every(({ complete }) => complete) ? workloadsOf(all).length : Infinity;
}

/** Returns the keys that are connected to some others in any state. */
function connectedInAll(
  states: readonly Application[],
  keys: readonly string[],
  reach: 'all' | 'near',
) {
  let found = new Set<string>();
  for (let size = -1; size < found.size;) {
    size = found.size;
    const known = [...keys, ...found];
    // A shared ConfigMap that a workload has brought along must not bring in its other users.
    const starts = known.filter((key) => keys.includes(key) || !PART.test(key));
    found = new Set(states.flatMap((state) => [...connectedKeys(state, starts, reach)]));
  }
  return found;
}

const PART = /^(?:ConfigMap|Secret|PersistentVolumeClaim|NetworkPolicy)\//;

function withoutDetails(ns: AppNamespace, related: ReadonlySet<string>): AppNamespace {
  return {
    ...ns,
    shelf: ns.shelf.filter(({ key }) => related.has(key)),
    services: ns.services.map((s) => (related.has(s.key) ? s : { ...s, ports: [] })),
    workloads: ns.workloads.map((w) => (related.has(w.key) ? w : { ...w, image: '', uses: [] })),
  };
}

function withWorkloads(state: Application, change: (w: AppWorkload) => AppWorkload): Application {
  const namespaces = state.namespaces.map((ns) => ({ ...ns, workloads: ns.workloads.map(change) }));
  return { ...state, namespaces };
}

/** Drops the ConfigMaps and Secrets that workloads use, unless they are the subject. */
function withoutShelf(state: Application, subject: readonly string[]): Application {
  const used = workloadsOf(state).flatMap(({ uses }) => uses.filter(({ how }) => how !== 'disk'));
  const dropped = new Set(used.flatMap(({ object }) => (subject.includes(object) ? [] : object)));
  const { namespaces, calls } = withWorkloads(state, (w) => ({
    ...w,
    uses: w.uses.filter(({ object }) => !dropped.has(object)),
  }));
  return {
    namespaces: namespaces.map((ns) => ({
      ...ns,
      shelf: ns.shelf.filter(({ key }) => !dropped.has(key)),
    })),
    calls,
  };
}

/** Returns the states without system Namespaces that are not meant, and with only what the picture focuses on. */
export function widest({ states, subject, focus, namespace, ruleRoom }: Stills): Application[] {
  const named = new Set([namespace, ...[...subject, ...focus].map(namespaceInKey)]);
  const all = states.map(({ facts }) => ({
    ...facts,
    namespaces: facts.namespaces.filter(({ name, system }) => !system || named.has(name)),
  }));
  const kept = connectedInAll(all, focus, 'all');
  if (kept.size > 0) return all.map((state) => narrowedApplication(state, kept));
  // A rule, or an object that it has refused, needs only the frame of its Namespace.
  const isOnFrame = focus.some((key) => ruleRoom?.framed.includes(namespaceInKey(key)));
  return isOnFrame ? all.map((state) => narrowedApplication(state, new Set(focus))) : all;
}

/** Drops the rules of an Ingress that lead elsewhere, unless the request has matched none. */
function withTakenRules(state: Application, route: readonly string[]): Application {
  const narrow = (entrance: AppEntrance): AppEntrance => {
    const routes = entrance.routes.filter(({ service }) => route.includes(service));
    return routes.length > 0 ? { ...entrance, routes } : entrance;
  };
  const namespaces = state.namespaces.map((ns) => ({ ...ns, entrances: ns.entrances.map(narrow) }));
  return { ...state, namespaces };
}

/** Drops the autoscalers, the gates and the ways in from outside that have no part in the subject. */
function bareCut(stills: Stills, states: readonly Application[], tiled: readonly string[]): Cut {
  const stops = stills.states.flatMap(({ journey }) => journey?.stops ?? []);
  const findings = stills.states.flatMap((state) => state.findings);
  const marked = new Set([
    ...stills.states.flatMap(({ changes }) => [...changes.objects.keys()]),
    ...findings.flatMap(({ at, object }) => [at, object]),
  ]);
  const isMeant = ({ key }: { key: string }) => marked.has(key) || stills.subject.includes(key);
  const inside = (s: AppService): AppService => {
    if (stills.hasBrowser || marked.has(s.key) || !isOpenToOutside(s)) return s;
    const ports = s.ports.map((port) => ({ ...port, nodePort: 0 }));
    return { ...s, type: 'ClusterIP', outside: [], ports };
  };
  const bare = ({ gauge, ingress, egress, ...w }: AppWorkload): AppWorkload => {
    const own = stops.filter(({ at }) => w.pods.some(({ key }) => key === at));
    const passed = new Set(own.map(({ gate }) => gate?.direction));
    return {
      ...w,
      ...(gauge && isMeant(gauge) && { gauge }),
      ...(ingress && (passed.has('ingress') || ingress.policies.some(isMeant)) && { ingress }),
      ...(egress && (passed.has('egress') || egress.policies.some(isMeant)) && { egress }),
    };
  };
  const less = states.map((state) => ({
    ...state,
    namespaces: state.namespaces.map((ns) => ({
      ...ns,
      services: ns.services.map(inside),
      workloads: ns.workloads.map(bare),
    })),
  }));
  const brevity = { tiled: new Set(tiled), isBare: true };
  return { states: less, brevity, lacksDetails: !equalJson(less, states) };
}

/** Yields the cuts that have only what a request has passed, and what has a problem. */
function* routeCutsOf(stills: Stills, all: readonly Application[]) {
  const route = stills.states.flatMap(({ journey }) => stopKeys(journey));
  const troubled = stills.states.flatMap(({ findings }) => findings.map(({ at }) => at));
  const keys = [...route, ...troubled];
  const taken = all.map((state) => withTakenRules(state, route));
  const kept = connectedInAll(taken, keys, 'near');
  const states = taken.map((state) => withoutShelf(narrowedApplication(state, kept), keys));
  yield { states, brevity: { tiled: new Set(route) } };
  yield bareCut(stills, states, route);
  yield bareCut(stills, states, []);
}

/** After a rollout, the old and the new Pods are too many for a card, and say no more than its changed field. */
function hasRolled({ changes }: StillState): boolean {
  return [...changes.objects.values()].filter(({ is }) => is === 'replaced').length > 1;
}

/** Yields the cuts with one card in detail between its neighbors. That card has all of the subject, or else the place `at` of its problem. */
function* focusCutsOf(stills: Stills, all: readonly Application[], at?: string): Generator<Cut> {
  const mapped = { all: unitedApplication(all), graph: graphOf(all) };
  const { graph } = mapped;
  const keys = stills.subject.filter((key) => key.includes('/'));
  const focus = focusOf(mapped, at ?? keys[0] ?? '');
  const stack = focus?.stack;
  // Rules lie on a frame, which a focus lacks.
  if (!focus || !stack || stills.ruleRoom?.framed.length) return;
  const homes = keys.filter((key) => !focus.kept.has(key)).map((key) => homeFor(mapped, key));
  if (!at && homes.some((home) => home?.stack !== stack)) return;
  const others = [
    ...new Set(homes.flatMap((home) => (home && home.stack !== stack ? home.card : []))),
  ];
  const hasNeighbors = graph.links.some(({ from, to }) =>
    to === stack.id ? graph.homeOf(from) : graph.homeOf(from)?.stack === stack,
  );
  if (!hasNeighbors && others.length === 0) return;
  const [part, endsAt] = [{ focus, graph, others }, endsOf(focus, graph)];
  const brevity = endsAt ? { endsAt } : {};
  const states = all.map((state) => withinFocus(state, focus));
  yield { states, part, brevity };
  const least = states.map((state) => withoutShelf(state, keys));
  yield { states: least, part, brevity };
  if (at)
    yield { states: least, part, brevity: { ...brevity, tiled: new Set(keys), isBare: true } };
}

/** Yields ever less of the states, alike for all of them. The subject stays, and of a request at least its route. */
export function* cutsOf(stills: Stills): Generator<Cut> {
  const { subject, ruleRoom } = stills;
  const all = widest(stills);
  yield { states: all };
  const related = connectedInAll(all, subject, 'all');
  if (related.size === 0) return;
  const names = new Set([...related, ...subject].map(namespaceInKey));
  for (const name of ruleRoom?.framed ?? []) names.add(name);
  const near = all.map(({ namespaces, calls }) => ({
    namespaces: namespaces.filter(({ name }) => names.has(name)),
    calls: calls.filter((c) => [c.from, c.service].every((key) => names.has(namespaceInKey(key)))),
  }));
  yield { states: near };
  const others = near.flatMap(workloadsOf).flatMap(({ key }) => (related.has(key) ? [] : key));
  const plain = near.map((state) => ({
    ...state,
    namespaces: state.namespaces.map((ns) => withoutDetails(ns, related)),
  }));
  yield { states: plain, lacksDetails: others.length > 0 };
  yield { states: all.map((state) => narrowedApplication(state, related)) };
  // The details of what an entrance leads to say more than its cards.
  if (workloadCount(all) > COLUMNS_MAX)
    yield* [...focusCutsOf(stills, all)].filter(({ brevity }) => !brevity!.endsAt);
  const core = connectedInAll(all, subject, 'near');
  const least = all.map((state) => withoutShelf(narrowedApplication(state, core), subject));
  yield { states: least };
  const brevity = { tiled: new Set(subject) };
  yield { states: least, brevity };
  if (stills.states.at(-1)!.journey) yield* routeCutsOf(stills, all);
  // An Ingress adds a row to its Services and their cards.
  else if (subject.some((key) => key.startsWith('Ingress/')))
    yield { states: least, brevity: { ...brevity, isBare: true } };
  else if (stills.states.some(hasRolled))
    yield { states: least, brevity: { ...brevity, tiled: new Set(), isBare: true } };
}

/** Drops what only the earlier states have on a route, such as the former backend of an Ingress. */
function withLastRoute(stills: Stills, { states }: Cut): readonly Application[] {
  const { journey, findings } = stills.states.at(-1)!;
  const keys = [...stopKeys(journey), ...findings.map(({ at }) => at)];
  const kept = connectedKeys(states.at(-1)!, keys, 'near');
  const narrow = (entrance: AppEntrance): AppEntrance => ({
    ...entrance,
    routes: entrance.routes.filter(({ service }) => !service || kept.has(service)),
  });
  if (kept.size === 0) return states;
  return states.map((state) => {
    const { namespaces, calls } = narrowedApplication(state, kept);
    return {
      namespaces: namespaces.map((ns) => ({ ...ns, entrances: ns.entrances.map(narrow) })),
      calls,
    };
  });
}

/** Returns the least that still shows a cut's subject, for a place that is low and narrow. */
export function lowestCut(stills: Stills, cut: Cut): Cut {
  const [route] = stills.states.at(-1)!.journey ? routeCutsOf(stills, widest(stills)) : [];
  // A call to another Namespace would add a note to its Service.
  const states = (route ? withLastRoute(stills, route) : cut.states).map(
    ({ namespaces, calls }) => ({
      namespaces,
      calls: calls.filter((c) => c.missing ?? namespaceInKey(c.from) === namespaceInKey(c.service)),
    }),
  );
  if (route) return bareCut(stills, states, [...route.brevity!.tiled!]);
  return { states, brevity: { tiled: new Set(stills.subject), isBare: true } };
}

const ENTRANCE = /^(?:Ingress|Gateway|HTTPRoute)\//;

/** Returns the cuts of a picture that is only about ways into the cluster: without workloads, and then without Services. */
export function entranceCutsOf({ subject, states }: Stills, cut: Cut): Cut[] {
  const all = cut.states.flatMap(({ namespaces }) => namespaces);
  const services = all.flatMap((ns) => ns.services).filter(({ key }) => subject.includes(key));
  const isAboutPods =
    subject.some((key) => key.startsWith('Pod/')) ||
    cut.states.flatMap(workloadsOf).some(({ key }) => subject.includes(key)) ||
    states.some(({ findings }) => findings.some(({ at }) => !ENTRANCE.test(at)));
  const isAboutWaysIn = services.some(isOpenToOutside) || subject.some((key) => ENTRANCE.test(key));
  // The next choice of an experiment may reach the Pods, so its runs keep them.
  const comparesRuns = states.some(({ changes }) => changes.side === 'was');
  if (isAboutPods || comparesRuns || !isAboutWaysIn) return [];
  const upTo = (endsAt: NonNullable<Brevity['endsAt']>): Cut => ({
    states: cut.states.map(({ namespaces }) => ({
      namespaces: namespaces.map((ns) => ({
        ...ns,
        workloads: [],
        services: endsAt === 'services' ? ns.services : [],
        shelf: ns.shelf.filter(({ kind }) => kind !== 'PersistentVolumeClaim'),
      })),
      calls: [],
    })),
    brevity: { isBare: true, endsAt },
  });
  const needsServices = subject.some((key) => key.startsWith('Service/'));
  return needsServices ? [upTo('services')] : [upTo('services'), upTo('entrances')];
}

/** Yields the last cuts before the overview. That has no callouts, so the first problem keeps its details at the expense of the rest. */
export function* lastCutsOf(stills: Stills, cut: Cut): Generator<Cut> {
  const { subject } = stills;
  const all = cut.states.map((state) => withoutShelf(state, subject));
  const first = stills.states.findLast(({ findings }) => findings[0])?.findings[0];
  const kept = connectedInAll(all, first && subject[0] ? [first.at] : [], 'near');
  // What `focus` names is never dropped, but may become cards.
  const named = connectedInAll(all, stills.focus, 'near');
  const needsCards = kept.size > 0 && [...named].some((key) => !kept.has(key));
  const troubled =
    kept.size > 0 && !needsCards ? [all.map((state) => narrowedApplication(state, kept))] : [];
  for (const states of [all, ...troubled]) {
    if (workloadCount(states) > COLUMNS_MAX) continue;
    yield { states, brevity: { tiled: new Set(subject) } };
    if (subject.length > 0) yield bareCut(stills, states, subject);
  }
  yield* focusCutsOf(stills, widest(stills), needsCards ? first!.at : undefined);
  // A single workload has no overview, so even the Pods of its subject become marks.
  if (workloadCount(all) === 1) yield bareCut(stills, all, []);
}

/** Returns the names of the user's objects that a state has and its cut lacks, with the workloads first. */
export function droppedNames(whole: Application, cut: Application): string[] {
  const objectsOf = (namespaces: readonly AppNamespace[]) => [
    ...namespaces.flatMap(({ workloads }) => workloads),
    ...namespaces.flatMap(({ entrances, services, shelf, gatewayApi }) =>
      [entrances, services, gatewayApi?.gateways ?? [], gatewayApi?.routes ?? [], shelf].flat(),
    ),
  ];
  const kept = new Set(objectsOf(cut.namespaces).map(({ key }) => key));
  const shown = new Set(cut.namespaces.map(({ name }) => name));
  const meant = whole.namespaces.filter(({ name, system }) => !system || shown.has(name));
  const keptNames = new Set(
    cut.namespaces.flatMap((ns) => [...ns.workloads, ...ns.services]).map(({ name }) => name),
  );
  // The name of a workload covers its claims and its configuration.
  const implied = new Set(
    workloadsOf(whole)
      .filter(({ key }) => !kept.has(key))
      .flatMap(({ pods, uses }) => [
        ...pods.flatMap(({ claims }) => claims),
        ...uses.map(({ object }) => object),
      ]),
  );
  const dropped = objectsOf(meant).filter(({ key }) => !kept.has(key) && !implied.has(key));
  // A name alone would seem to mean the card that is drawn.
  const nameOf = ({ key, name }: (typeof dropped)[number]): string =>
    !keptNames.has(name)
      ? name
      : shown.has(namespaceInKey(key))
        ? kindAndName(key)
        : parseKey(key).fullName;
  return [...new Set(dropped.map(nameOf))];
}
