import { equalJson } from '../../../../../go/json/jsonValue.ts';
import type {
  AppCall,
  AppEntrance,
  Application,
  AppNamespace,
  AppService,
  AppWorkload,
} from '../../../../../protocol/application.ts';
import { kindAndName, parseKey } from '../../../../../protocol/keys.ts';
import { workloadsOf } from '../../diagram/changes/withGonePods.ts';
import type { Brevity } from '../../diagram/layout/Drawing.ts';
import { namespaceInKey } from '../../diagram/layout/keys.ts';
import { isOpenToOutside } from '../../diagram/layout/units.ts';
import { stopKeys } from '../applicationQuestions.ts';
import { connectedKeys, narrowedApplication } from '../focusedApplication.ts';
import type { Stills, StillState } from './Stills.ts';

/** What is left of the states at one step of dropping. */
export interface Cut {
  readonly states: readonly Application[];
  readonly brevity?: Brevity;
  /** Details that are unrelated to the subject are left out, such as images and ports. */
  readonly lacksDetails?: boolean;
}

/** The numbers of workloads that a summary tries. */
const WORKLOAD_COUNTS = [16, 10, 6, 4, 2, 1];
/** More cards do not fit even without their details. */
const BARE_MAX = 3;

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

const isFailed = (pod: AppWorkload['pods'][number]): boolean => pod.class === 'failed';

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

const withoutPods = (state: Application, small: ReadonlySet<string>): Application =>
  withWorkloads(state, (w) => (small.has(w.key) ? { ...w, pods: [] } : w));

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

/** Drops the calls to other Namespaces that a request draws itself. Each would draw both of its ends twice. */
function withoutTracedCalls(state: Application, route: readonly string[]): Application {
  const callers = workloadsOf(state).filter(({ pods }) =>
    pods.some(({ key }) => route.includes(key)),
  );
  const isTraced = ({ from, service }: AppCall): boolean =>
    namespaceInKey(from) !== namespaceInKey(service) &&
    route.includes(service) &&
    callers.some(({ key }) => key === from);
  return { ...state, calls: state.calls.filter((call) => !isTraced(call)) };
}

/** Returns the states without system Namespaces that are not meant, and with only what the picture focuses on. */
function widest({ states, subject, focus, namespace, ruleRoom }: Stills): Application[] {
  const named = new Set([namespace, ...[...subject, ...focus].map(namespaceInKey)]);
  const route = stopKeys(states.at(-1)!.journey).filter((key) => subject.includes(key));
  const all = states.map(({ facts }) => ({
    ...withoutTracedCalls(facts, route),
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
  const brevity = { small: new Set<string>(), tiled: new Set(tiled), isBare: true };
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
  yield { states, brevity: { small: new Set<string>(), tiled: new Set(route) } };
  yield bareCut(stills, states, route);
  yield bareCut(stills, states, []);
}

/** After a rollout, the old and the new Pods are too many for a card, and say no more than its changed field. */
function hasRolled({ changes }: StillState): boolean {
  return [...changes.objects.values()].filter(({ is }) => is === 'replaced').length > 1;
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
  const small = new Set(others);
  const named = new Set([...related, ...others]);
  if (small.size > 0)
    yield {
      states: plain.map((state) => withoutPods(narrowedApplication(state, named), small)),
      brevity: { small },
    };
  yield { states: all.map((state) => narrowedApplication(state, related)) };
  const core = connectedInAll(all, subject, 'near');
  const least = all.map((state) => withoutShelf(narrowedApplication(state, core), subject));
  yield { states: least };
  const brevity = { small: new Set<string>(), tiled: new Set(subject) };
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
  // A call to another Namespace draws both of its ends twice.
  const states = (route ? withLastRoute(stills, route) : cut.states).map(
    ({ namespaces, calls }) => ({
      namespaces,
      calls: calls.filter((c) => c.missing ?? namespaceInKey(c.from) === namespaceInKey(c.service)),
    }),
  );
  if (route) return bareCut(stills, states, [...route.brevity!.tiled!]);
  return { states, brevity: { small: new Set(), tiled: new Set(stills.subject), isBare: true } };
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
    brevity: { small: new Set(), isBare: true, endsAt },
  });
  const needsServices = subject.some((key) => key.startsWith('Service/'));
  return needsServices ? [upTo('services')] : [upTo('services'), upTo('entrances')];
}

/**
 * Yields ever fewer workloads of a cut that is illegible. Those of the subject and those that fail
 * go last. If not even one card fits, a picture without a subject has only names.
 */
export function* summariesOf(stills: Stills, cut: Cut): Generator<Cut> {
  const { subject } = stills;
  const states = cut.states.map((state) => withoutShelf(state, subject));
  const workloads = states.flatMap(workloadsOf);
  const all = new Set(workloads.map(({ key }) => key));
  const ranked = new Set([
    ...subject.flatMap((key) => [...connectedInAll(states, [key], 'near')]),
    ...workloads.filter(({ pods }) => pods.some(isFailed)).map(({ key }) => key),
    ...all,
  ]);
  const keys = [...ranked].filter((key) => all.has(key));
  const others = subject.filter((key) => !all.has(key) && !key.startsWith('Pod/')).slice(0, 1);
  const narrowed = (kept: ReadonlySet<string>) => states.map((s) => narrowedApplication(s, kept));
  const asCards = (count: number): Cut => ({
    states: narrowed(connectedInAll(states, [...others, ...keys.slice(0, count)], 'near')),
    brevity: { small: new Set(), tiled: new Set(subject) },
  });
  const asNames = (count: number): Cut => {
    const small = new Set(keys.slice(0, count));
    return { states: narrowed(small).map((s) => withoutPods(s, small)), brevity: { small } };
  };
  const counts = [keys.length, ...WORKLOAD_COUNTS].filter((n) => n > 0 && n <= keys.length);
  const tried = [...new Set(counts)].filter((count) => count <= WORKLOAD_COUNTS[0]!);
  for (const count of tried) {
    const cards = asCards(count);
    yield cards;
    if (subject.length === 0 || count > BARE_MAX) continue;
    yield bareCut(stills, cards.states, subject);
    if (count > 1) yield { ...cards, brevity: { small: new Set(), hasSmallCards: true } };
  }
  if (subject.length === 0) yield* tried.map(asNames);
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
