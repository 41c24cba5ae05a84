import type { Application, AppNamespace, AppWorkload } from '../../../../protocol/application.ts';
import { objectOfRow } from '../../../../protocol/gateways.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { namespaceInKey } from '../diagram/layout/keys.ts';

/** Returns the keys of what is drawn as a part of a workload, or attached to it. */
export function partsOf({ pods, uses, gauge, ingress, egress }: AppWorkload): string[] {
  const policies = [ingress, egress].flatMap((gate) => gate?.policies ?? []);
  return [
    ...[...pods, ...policies, ...(gauge ? [gauge] : [])].map(({ key }) => key),
    ...pods.flatMap(({ claims }) => claims),
    ...uses.map(({ object }) => object),
  ];
}

/** Returns sets of keys that can only be drawn together. */
function groupsIn({ workloads, services, entrances, shelf, gatewayApi }: AppNamespace): string[][] {
  const { gateways = [], routes = [] } = gatewayApi ?? {};
  return [
    ...workloads.map((workload) => [workload.key]),
    ...services.map(({ key, name, workloads: selected }) => [
      key,
      ...selected,
      // A Service with a wrong selector is drawn with the workload of its name.
      ...workloads.filter((w) => selected.length === 0 && w.name === name).map((w) => w.key),
    ]),
    ...entrances.map(({ key, routes: paths, tls = [] }) => [
      key,
      ...paths.map(({ service }) => service),
      ...tls.flatMap(({ secret }) => secret || []),
    ]),
    ...shelf.map(({ key }) => [key]),
    ...gateways.map(({ key, listeners }) => [key, ...listeners.flatMap(({ secrets }) => secrets)]),
    ...routes.map(({ key, parents, rules }) => [
      key,
      ...parents.map(({ gateway }) => gateway),
      ...rules.flatMap(({ backends }) => backends.map(({ service }) => service)),
    ]),
  ];
}

/** An Ingress with several Services would bring all of them into the picture of each. */
function isSharedIngress([first, ...rest]: readonly string[]): boolean {
  const services = new Set(rest.filter((key) => key.startsWith('Service/')));
  return first!.startsWith('Ingress/') && services.size > 1;
}

/** Returns the key of the workload after which an object is named that is gone or not drawn, such as a ReplicaSet. */
export function ownerByName({ namespaces }: Application, key: string): string | undefined {
  const { namespace, name } = parseKey(key);
  return namespaces
    .find((one) => one.name === namespace)
    ?.workloads.filter((w) => w.kind !== 'Pod' && `${name}-`.startsWith(`${w.name}-`))
    .sort((a, b) => b.name.length - a.name.length)[0]?.key;
}

/**
 * Returns the keys of the given objects and of all that is connected to them. Objects that the diagram lacks are
 * ignored. With `near`, only the Services of a workload count, and not what it calls or what leads to it.
 */
export function connectedKeys(
  all: Application,
  keys: readonly string[],
  reach: 'all' | 'near' = 'all',
): ReadonlySet<string> {
  const groups = [
    ...all.namespaces.flatMap(groupsIn),
    // A client that has once called many Services must not tie them together.
    ...all.calls.flatMap((c) => (c.namedIn && reach === 'all' ? [[c.from, c.service]] : [])),
  ];
  const workloads = all.namespaces.flatMap((namespace) => namespace.workloads);
  const known = new Set([...groups.flat(), ...workloads.flatMap(partsOf)]);
  const found = new Set(
    keys.map(objectOfRow).flatMap((key) => (known.has(key) ? key : (ownerByName(all, key) ?? []))),
  );
  // A shared ConfigMap or policy brings in all its workloads only if it is the subject itself.
  for (const workload of workloads)
    if (partsOf(workload).some((part) => found.has(part))) found.add(workload.key);
  const isFollowed = (group: readonly string[]): boolean =>
    reach === 'all' ? !isSharedIngress(group) : group[0]!.startsWith('Service/');
  const followed = groups.filter((group) => found.has(group[0]!) || isFollowed(group));
  for (const key of found)
    for (const other of followed.filter((group) => group.includes(key)).flat()) found.add(other);
  return new Set([...found, ...workloads.filter(({ key }) => found.has(key)).flatMap(partsOf)]);
}

/** Returns an application with only the objects of some keys. */
export function narrowedApplication(all: Application, kept: ReadonlySet<string>): Application {
  const isKept = ({ key }: { readonly key: string }): boolean => kept.has(key);
  const names = new Set([...kept].map(namespaceInKey));
  const narrow = ({ gatewayApi, ...namespace }: AppNamespace): AppNamespace => {
    const gateways = gatewayApi?.gateways.filter(isKept) ?? [];
    const routes = gatewayApi?.routes.filter(isKept) ?? [];
    const isServed = ({ key }: AppWorkload) =>
      namespace.services.some((s) => s.workloads.includes(key));
    const grants = gatewayApi?.grants ?? [];
    return {
      ...namespace,
      entrances: namespace.entrances.filter(isKept),
      services: namespace.services.filter(isKept),
      // Clients come first, so that their requests run from left to right.
      workloads: namespace.workloads.filter(isKept).sort((a, b) => +isServed(a) - +isServed(b)),
      shelf: namespace.shelf.filter(isKept),
      ...([gateways, routes, grants].flat().length > 0 && {
        gatewayApi: { gateways, routes, grants },
      }),
    };
  };
  return {
    namespaces: all.namespaces.filter(({ name }) => names.has(name)).map(narrow),
    calls: all.calls.filter((c) => kept.has(c.from) && (c.missing ?? kept.has(c.service))),
  };
}

/** Returns the part of an application that is connected to some objects, and the workloads that this leaves out. If none of the objects is there, all stays. */
export function focusedApplication(all: Application, keys: readonly string[]) {
  const kept = connectedKeys(all, keys);
  if (kept.size === 0) return { facts: all, omitted: [] };
  const own = all.namespaces.flatMap(({ system, workloads }) => (system ? [] : workloads));
  return {
    facts: narrowedApplication(all, kept),
    omitted: own.filter(({ key }) => !kept.has(key)),
  };
}
