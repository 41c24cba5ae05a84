import type { AppNamespace, AppService, AppWorkload } from '../../../../../protocol/application.ts';
import { nameInKey } from './keys.ts';

/** What is drawn in one cell: Services with the workloads that they select. */
export interface Unit {
  readonly services: readonly AppService[];
  readonly workloads: readonly AppWorkload[];
  /** The rules of routes lead to it from the left, so it is in the first column that calls allow. */
  readonly isRouted?: boolean;
}

export function unitKeys(unit: Unit): string[] {
  return [...unit.services, ...unit.workloads].map((o) => o.key);
}

/** A Service without a uid does not exist: an Ingress or a route only names it. */
export function missingService(key: string): AppService {
  const lists = { ports: [], selector: [], workloads: [], endpoints: [], elsewhere: [] };
  return { key, uid: '', name: nameInKey(key), type: 'ClusterIP', outside: [], ...lists };
}

export const isOpenToOutside = (s: AppService): boolean =>
  s.type === 'NodePort' || s.type === 'LoadBalancer';

/** Returns the keys of the Services that the entrances lead to. */
export function routedIn(ns: AppNamespace): Set<string> {
  return new Set(ns.entrances.flatMap((e) => e.routes.map((r) => r.service)).filter(nameInKey));
}

/** Groups Services and workloads. A Service that selects nothing joins the workload of its name. Those of `named` that do not exist get an outline. */
export function unitsOf(ns: AppNamespace, named: Iterable<string>): Unit[] {
  const known = new Set(ns.services.map((s) => s.key));
  const missing = [...named].filter((key) => !known.has(key));
  const services = [...ns.services, ...missing.map(missingService)];
  const parents = new Map<string, string>();
  const root = (key: string): string => (parents.has(key) ? root(parents.get(key)!) : key);
  for (const s of services) {
    const isAlone = s.workloads.length === 0 && s.elsewhere.length === 0;
    const namesake = isAlone ? ns.workloads.find((w) => w.name === s.name) : undefined;
    for (const key of namesake ? [namesake.key] : s.workloads) {
      if (root(key) !== root(s.key)) parents.set(root(s.key), root(key));
    }
  }
  const units = new Map<string, { services: AppService[]; workloads: AppWorkload[] }>();
  const unitOf = (key: string) => {
    const unit = units.get(root(key)) ?? { services: [], workloads: [] };
    units.set(root(key), unit);
    return unit;
  };
  for (const w of ns.workloads) unitOf(w.key).workloads.push(w);
  for (const s of services) unitOf(s.key).services.push(s);
  return [...units.values()];
}

/** Puts a Service that selects nothing above the last card that has none, so that it stays there while its selector is written. */
export function withWaitingService(units: readonly Unit[]): readonly Unit[] {
  const bare = units.findLast(
    ({ services, workloads }) => services.length === 0 && !workloads[0]!.kind.endsWith('Job'),
  );
  const waiting = units.find(
    ({ services, workloads }) => workloads.length === 0 && services[0]!.elsewhere.length === 0,
  );
  if (!bare || !waiting) return units;
  return units
    .filter((unit) => unit !== waiting)
    .map((unit) => (unit === bare ? { ...bare, services: waiting.services } : unit));
}

/** Puts the units that rules lead to first, in the order of the rules. */
export function withBackends(units: readonly Unit[], backends: readonly string[]): Unit[] {
  const routed = new Set(
    backends.flatMap((key) => units.find((unit) => unitKeys(unit).includes(key)) ?? []),
  );
  const others = units.filter((unit) => !routed.has(unit));
  return [...[...routed].map((unit) => ({ ...unit, isRouted: true })), ...others];
}
