import type { ControlPlaneView, MemberView } from '../../../protocol/controlPlane.ts';
import { TAKEOVER_SPAN_US } from '../../../protocol/failover.ts';

/** A period of leadership, µs; `until` is undefined while it lasts. */
interface Reign {
  readonly machine: string;
  readonly from: number;
  readonly until: number | undefined;
}

/** Returns the recorded periods of leadership, newest last. */
function reignsOf(members: readonly MemberView[]): readonly Reign[] {
  return members
    .flatMap(({ machine, roles }) =>
      roles.map((r, i) => ({ ...r, machine, until: roles[i + 1]?.from })),
    )
    .filter((r) => r.role === 'leader')
    .sort((a, b) => a.from - b.from);
}

/** The last change of leader, or the current lack of one; durations are in µs. */
export type Change =
  | { readonly is: 'since'; readonly machine: string; readonly at: number }
  | { readonly is: 'none' | 'gap' | 'two'; readonly us: number };

/** Summarises the last change of leader. Returns undefined before the first leader. */
export function changeOf({ members, now }: ControlPlaneView): Change | undefined {
  const [old, last] = reignsOf(members).slice(-2);
  const newest = last ?? old;
  if (!newest) return undefined;
  if (newest.until !== undefined) return { is: 'none', us: now - newest.until };
  if (!last || !old) return { is: 'since', machine: newest.machine, at: newest.from };
  const ended = old.until ?? now;
  return ended <= last.from
    ? { is: 'gap', us: last.from - ended }
    : { is: 'two', us: ended - last.from };
}

/** Shortest and longest time that the chart shows, µs, and how much it shows before a change. */
const SHORTEST = 6_000_000;
const LONGEST = 300_000_000;
const BEFORE = 2_000_000;

/** Returns where the chart begins: a little before the last change of any member's role. */
export function chartStart({ members, now }: ControlPlaneView): number {
  const known = Math.min(...members.map((m) => m.roles[0]?.from ?? now));
  const changes = members.flatMap((m) => m.roles.slice(1).map((r) => r.from));
  const lately = changes.filter((at) => at > now - LONGEST).sort((a, b) => a - b);
  const newest = lately.at(-1);
  if (newest === undefined) return Math.max(known, now - SHORTEST);
  // Show related changes together: a stop, the candidates, the new leader.
  const first = lately.find((at) => at > newest - SHORTEST)!;
  return Math.max(known, Math.min(first - BEFORE, now - SHORTEST));
}

/** Returns when the last leader was elected, if that was after `since`. */
export function lastElection({ members }: ControlPlaneView, since: number): number | undefined {
  return reignsOf(members).findLast((r) => r.from > since)?.from;
}

/** Returns the time of the last takeover after `since`; of two that one fault caused, the first. */
export function lastTakeover({ leaders }: ControlPlaneView, since: number): number | undefined {
  const times = leaders.map((l) => l.acquiredAt).filter((at) => at > since);
  const last = Math.max(...times);
  return times.toSorted((a, b) => a - b).find((at) => last - at < TAKEOVER_SPAN_US);
}
