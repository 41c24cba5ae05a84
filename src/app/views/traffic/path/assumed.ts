import { traitsOf } from '../../../../engine/api/Dataplane.ts';
import { growingRules } from '../../../../engine/network/latency/responseTime.ts';
import type { PathEntry, PathSetting } from '../../../../protocol/requestPath.ts';

/** The number of Services that is assumed, and the cluster's own. */
export interface ServiceCount {
  readonly services: number;
  readonly own: number;
}

/** Returns the share of a list of rules that a call reads. Only a ClusterIP or the like is in it. */
export function positionOf({ service }: PathSetting): number {
  return service.by === 'NodePort' || service.by === 'Headless' ? 1 : 0.5;
}

/** Returns the entry for a run of rules that are not listed; none for an empty run. */
export function leftOut(index: number, count: number): readonly PathEntry[] {
  return count > 0 ? [{ index, count, address: '', name: '' }] : [];
}

/** Returns a setting with the list or map that more Services would give it. Its own rules stay. */
export function assumed(setting: PathSetting, { services, own }: ServiceCount): PathSetting {
  const { mode, entries } = setting;
  const match = entries.find((e) => e.index === setting.own);
  if (services === own || traitsOf(mode).hasVirtualServers) return setting;
  if (!traitsOf(mode).listsRules) {
    const keys = entries.filter((e) => e.rule);
    return { ...setting, entries: [...keys, ...leftOut(keys.length, services - keys.length)] };
  }
  const first = entries.filter((e) => e.rule && e !== match).slice(0, 1);
  if (!match) {
    return { ...setting, entries: [...first, ...leftOut(first.length, services - first.length)] };
  }
  const index = Math.ceil(growingRules(mode, services, positionOf(setting)).rules) - 1;
  const rows = [
    ...first.map((e) => ({ ...e, index: 0 })),
    ...leftOut(first.length, index - first.length),
    { ...match, index },
    ...leftOut(index + 1, services - index - 1),
  ];
  return { ...setting, entries: rows, own: index };
}
