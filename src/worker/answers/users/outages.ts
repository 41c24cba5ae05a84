import { PATIENCE_US } from '../../../engine/network/load/LoadRuns.ts';
import type { LoadSecond } from '../../../engine/network/load/loadSeconds.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { UsersMark } from '../../../protocol/users.ts';

/** An outage ends after this time without a failure. */
export const QUIET_US = 5 * SECOND;

/** A time in which requests failed: from the sending of the first such request to that of the last, µs. */
export interface Outage {
  readonly from: number;
  readonly to: number;
  readonly failed: number;
  /** When its last failure has shown. A timeout shows long after its request was sent. */
  readonly seenUntil: number;
}

/** Returns the outages of some seconds, oldest first. */
export function outagesOf(seconds: readonly LoadSecond[]): readonly Outage[] {
  const all: Outage[] = [];
  for (const { failed, firstFailed, lastFailed: to, results } of seconds) {
    if (failed === 0) continue;
    const before = firstFailed - (all.at(-1)?.to ?? -Infinity) < QUIET_US ? all.pop() : undefined;
    const { from = firstFailed, failed: earlier = 0, seenUntil = 0 } = before ?? {};
    const seen = 'timeout' in results ? to + PATIENCE_US : to;
    all.push({ from, to, failed: earlier + failed, seenUntil: Math.max(seenUntil, seen) });
  }
  return all;
}

/** What can end an outage. The earlier in this list, the more of the rest follows from it. */
const REMEDIES: readonly (readonly UsersMark['kind'][])[] = [
  ['notReady', 'nodeRemoved'],
  ['nodeOn', 'zoneOn', 'planeOn', 'programOn', 'dnsRepaired', 'repair', 'spikeEnd', 'rate', 'mode'],
  ['create', 'edit', 'delete', 'scaled'],
  ['endpoints', 'ready'],
];

/** Returns the mark that lies at the end of an outage and can have ended it. Several of a kind have no name. */
export function causeOfEnd(
  { from, to }: Outage,
  marks: readonly UsersMark[],
): UsersMark | undefined {
  const around = marks.filter(({ at }) => at > from && Math.abs(at - to) <= QUIET_US);
  // What the user does after a Service has got a Pod comes too late.
  const healed = around.find(({ kind, count = 0 }) => kind === 'endpoints' && count > 0);
  const near = around.filter(
    ({ kind, isOwn, at }) =>
      !(isOwn && healed && at > healed.at) &&
      // A switch of the mode cuts the requests that are under way.
      !(kind === 'mode' && at - from <= PATIENCE_US),
  );
  const [first, ...others] =
    REMEDIES.map((kinds) => near.filter(({ kind }) => kinds.includes(kind))).find(
      (found) => found.length > 0,
    ) ?? [];
  if (!first) return undefined;
  const isAlone =
    first.isOwn || others.every(({ kind, name }) => kind !== first.kind || name === first.name);
  return isAlone ? first : { ...first, name: '' };
}

/** These complete what the user has begun, so the outage before them is still the news. */
const SEQUELS = new Set<UsersMark['kind']>([
  ...REMEDIES[1]!.filter((kind) => kind !== 'mode'),
  'uncordon',
  'stop',
]);

/** Returns the worst outage that has followed the user's last action, if any has. */
export function newestOutage(
  outages: readonly Outage[],
  marks: readonly UsersMark[],
): Outage | undefined {
  const last = outages.at(-1);
  const actions = marks.filter(({ isOwn, kind }) => isOwn && !SEQUELS.has(kind));
  if (!last || actions.some(({ at }) => at > last.to + QUIET_US)) return undefined;
  const began = actions.findLast(({ at }) => at <= last.from)?.at ?? last.from;
  return outages.filter(({ to }) => to >= began).reduce((a, b) => (a.failed > b.failed ? a : b));
}
