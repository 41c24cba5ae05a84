import type { AppCall } from '../../../../../protocol/application.ts';
import type { Sheet } from './Sheet.ts';
import { shownCalls } from './spoken.ts';
import { isOpenToOutside } from './units.ts';

type Direction = NonNullable<AppCall['dropped']>;

/** Returns whether a workload's gate would drop every call that is drawn through it. */
export function dropsAll(
  { ns, setting, routed }: Sheet,
  workload: string,
  direction: Direction,
): boolean {
  const services = ns.services.filter((s) => s.workloads.includes(workload));
  const isOwn = (service: string): boolean => services.some((s) => s.key === service);
  const calls = shownCalls(setting).filter((c) =>
    direction === 'egress' ? c.from === workload : isOwn(c.service),
  );
  const isEntered =
    services.some(isOpenToOutside) ||
    routed.some(({ to }) => isOwn(to)) ||
    ns.entrances.some((e) => e.routes.some((route) => isOwn(route.service)));
  if (direction === 'ingress' && isEntered) return false;
  return calls.length > 0 && calls.every((c) => c.dropped === direction);
}

/** Returns whether a dropped call needs a cross of its own, because no shut gate is drawn for it. */
export function needsCross(sheet: Sheet, from: string, to: string): boolean {
  const call = shownCalls(sheet.setting).find((c) => c.from === from && c.service === to);
  if (!call?.dropped) return false;
  const { dropped } = call;
  const behind = sheet.ns.services.find((s) => s.key === to)?.workloads ?? [];
  const guarded = dropped === 'egress' ? [from] : behind;
  return !guarded.some((key) => dropsAll(sheet, key, dropped));
}
