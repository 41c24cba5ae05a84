import type {
  AppCall,
  Application,
  AppNamespace,
  AppService,
  AppWorkload,
} from '../../../../../protocol/application.ts';
import type { AppGatewayApi } from '../../../../../protocol/gateways.ts';
import { isSystemNamespace } from '../../../../../protocol/isSystemNamespace.ts';
import { isOpenToOutside } from './units.ts';

/** Returns one item for each id, in the order in which they first appear. */
function merged<T>(items: readonly T[], idOf: (item: T) => string, merge: (a: T, b: T) => T): T[] {
  const all = new Map<string, T>();
  for (const item of items) {
    const known = all.get(idOf(item));
    all.set(idOf(item), known ? merge(known, item) : item);
  }
  return [...all.values()];
}

const keyOf = ({ key }: { readonly key: string }): string => key;
const newer = <T>(_: T, b: T): T => b;

function bothServices(a: AppService, b: AppService): AppService {
  const needsMoreRoom = a.type === 'LoadBalancer' || (isOpenToOutside(a) && !isOpenToOutside(b));
  const workloads = [...new Set([...a.workloads, ...b.workloads])];
  return { ...b, workloads, type: needsMoreRoom ? a.type : b.type };
}

function bothWorkloads(a: AppWorkload, b: AppWorkload): AppWorkload {
  return { ...a, ...b, uses: [...a.uses, ...b.uses] };
}

/** Returns a Namespace with the objects and connections of all its versions. It decides the cells. */
export function unitedNamespace(versions: readonly AppNamespace[]): AppNamespace {
  return versions.reduce((a, b) => ({
    ...b,
    entrances: merged([...a.entrances, ...b.entrances], keyOf, (x, y) => ({
      ...y,
      routes: [...x.routes, ...y.routes],
    })),
    services: merged([...a.services, ...b.services], keyOf, bothServices),
    workloads: merged([...a.workloads, ...b.workloads], keyOf, bothWorkloads),
    shelf: merged([...a.shelf, ...b.shelf], keyOf, newer),
  }));
}

/** Returns a state's Gateways, routes and grants, and those that only other states have, which keep their places. */
export function paddedGateways(own: AppGatewayApi, versions: readonly AppGatewayApi[]) {
  const vacant: string[] = [];
  const pad = <T extends { readonly key: string }>(
    listOf: (api: AppGatewayApi) => readonly T[],
    bare: (other: T) => T = (other) => other,
  ): T[] =>
    merged(versions.flatMap(listOf), keyOf, newer).map((one) => {
      const present = listOf(own).find(({ key }) => key === one.key);
      if (!present) vacant.push(one.key);
      return present ?? bare(one);
    });
  const api = {
    gateways: pad(
      ({ gateways }) => gateways,
      (g) => ({ ...g, proxy: [], listeners: g.listeners.map((l) => ({ ...l, secrets: [] })) }),
    ),
    routes: pad(
      ({ routes }) => routes,
      (route) => ({ ...route, parents: [] }),
    ),
    grants: pad(({ grants }) => grants),
  };
  return { api, vacant };
}

/** Returns the calls of all states. */
export function unitedCalls(...states: readonly (readonly AppCall[])[]): AppCall[] {
  return merged(
    states.flat(),
    ({ from, service }) => `${from}>${service}`,
    (a, b) => (b.first > 0 || a.first === 0 ? b : a),
  );
}

function bothApis(a: AppGatewayApi, b: AppGatewayApi): AppGatewayApi {
  return {
    gateways: merged([...a.gateways, ...b.gateways], keyOf, newer),
    routes: merged([...a.routes, ...b.routes], keyOf, newer),
    grants: merged([...a.grants, ...b.grants], keyOf, newer),
  };
}

/** Returns an application with the objects and calls of all states. */
export function unitedApplication(states: readonly Application[]): Application {
  if (states.length === 1) return states[0]!;
  const both = (a: AppNamespace, b: AppNamespace): AppNamespace => {
    const apis = [a, b].flatMap(({ gatewayApi }) => gatewayApi ?? []);
    return { ...unitedNamespace([a, b]), ...(apis[0] && { gatewayApi: apis.reduce(bothApis) }) };
  };
  return {
    namespaces: merged(
      states.flatMap(({ namespaces }) => namespaces),
      ({ name }) => name,
      both,
    ),
    calls: unitedCalls(...states.map(({ calls }) => calls)),
  };
}

/** Returns the Namespaces of a state, and an empty one for each that only other states have or that is `framed`. */
export function namespacesAmong(
  own: Application,
  states: readonly Application[],
  framed: readonly string[] = [],
): AppNamespace[] {
  const all = merged(
    [
      ...states.flatMap(({ namespaces }) => namespaces),
      ...framed.map((name) => ({ name, system: isSystemNamespace(name), complete: true })),
    ],
    ({ name }) => name,
    (first) => first,
  );
  const lists = { names: [], entrances: [], services: [], workloads: [], shelf: [] };
  const totals = { workloads: 0, pods: 0, ready: 0 };
  return all
    .map(
      ({ name, system, complete }) =>
        own.namespaces.find((ns) => ns.name === name) ?? {
          name,
          system,
          complete,
          totals,
          ...lists,
        },
    )
    .sort((a, b) => Number(a.system) - Number(b.system));
}

/** Returns a Namespace in which an object without connections keeps the place of each that it lacks. */
export function padded(own: AppNamespace, all: AppNamespace): AppNamespace {
  const pad = <T extends { readonly key: string }>(
    present: readonly T[],
    wanted: readonly T[],
    bare: (other: T) => T,
  ): T[] => {
    const byKey = new Map(present.map((one) => [one.key, one]));
    return wanted.map((one) => byKey.get(one.key) ?? bare(one));
  };
  const unconnected = { workloads: [], endpoints: [], elsewhere: [], type: 'ClusterIP' } as const;
  return {
    ...own,
    entrances: pad(own.entrances, all.entrances, (e) => e),
    services: pad(own.services, all.services, (s) => ({ ...s, ...unconnected })),
    workloads: pad(
      own.workloads,
      all.workloads,
      ({ ingress: _, egress: __, gauge: ___, ...w }) => ({
        ...w,
        pods: [],
        uses: [],
      }),
    ),
  };
}
