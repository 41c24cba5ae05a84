import type { PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';

/** One request: the addresses of the backends that failed it, and of the one that served it. */
export interface Slot {
  readonly id: string;
  readonly failed: readonly string[];
  /** '' for none. */
  readonly served: string;
}

/** The requests that each backend has served, by its address, and the newest requests. */
export interface Tally {
  readonly counts: Readonly<Record<string, number>>;
  readonly slots: readonly Slot[];
}

export const SLOTS = 12;

export const NO_TALLY: Tally = { counts: {}, slots: [] };

/** Returns how many requests the backends with these addresses have served. */
export function servedBy({ counts }: Tally, addresses: readonly string[]): number {
  return addresses.reduce((sum, address) => sum + (counts[address] ?? 0), 0);
}

/** Returns a tally without a request. */
export function untallied(tally: Tally, id: string): Tally {
  const served = tally.slots.find((s) => s.id === id)?.served;
  return {
    counts: served ? { ...tally.counts, [served]: (tally.counts[served] ?? 1) - 1 } : tally.counts,
    slots: tally.slots.filter((s) => s.id !== id),
  };
}

/** Adds a request to a tally. If it is there already, its newer result replaces the older. */
export function tallied(tally: Tally, request: RequestPath): Tally {
  const { id, setting, first, dials, ok, answeredBy, outcome } = request;
  const served = ok ? (setting.backends[answeredBy]?.address ?? '') : '';
  const attempts = [first, ...dials].filter((a) => a.backend >= 0);
  const failed = attempts
    .filter((a) => a.end !== 'accepted' || (!ok && outcome !== 'pending'))
    .map((a) => setting.backends[a.backend]!.address);
  const { counts } = untallied(tally, id);
  const at = tally.slots.findIndex((s) => s.id === id);
  const slot = { id, failed, served };
  return {
    counts: served ? { ...counts, [served]: (counts[served] ?? 0) + 1 } : counts,
    slots: at < 0 ? [...tally.slots, slot].slice(-SLOTS) : tally.slots.with(at, slot),
  };
}

/** Requests are counted together while this stays the same. */
export function seriesOf({ mode, scheduler, service }: PathSetting): string {
  return [mode, scheduler, service.namespace, service.name, service.local, service.affinity].join();
}
