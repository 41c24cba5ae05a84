import type { Frame } from '../../../protocol/messages.ts';
import type { Hop } from './Hop.ts';
import { answersReads } from './Stories.ts';

/** At Story pace a frame has few hops, and ends shortly after the last one, µs. */
const FRAME_HOPS_MAX = 12;
const AFTER_HOP_US = 5e6;
/** The number of queued frames with rows from which they are no longer shown hop by hop. */
const BEHIND_MIN = 3;
/** How far the user's reads may take the clock ahead of the captions, µs. */
const READS_US = 1e6;

/** Returns how many hops of a story lie at or before a moment. */
export function happened(hops: readonly Hop[], now: number): number {
  return hops.findLastIndex((h) => h.at <= now) + 1;
}

/** Returns whether the clock did not wait at the new hops of a frame, so that the map is past them. */
export function ranAhead(hops: readonly Hop[], { now, trace }: Frame): boolean {
  const isCrowded = hops.length > FRAME_HOPS_MAX && !answersReads(trace);
  return isCrowded || now - (hops.at(-1)?.until ?? now) > AFTER_HOP_US;
}

/** Returns whether too many frames wait to be shown hop by hop, as after a hurried request. */
export function isBacklog(queue: readonly Frame[]): boolean {
  const moved = queue.filter(({ trace }) => trace.length > 0);
  if (moved.length < BEHIND_MIN) return false;
  const unasked = moved.filter(({ trace }) => !answersReads(trace));
  return unasked.length >= BEHIND_MIN || moved.at(-1)!.now - moved[0]!.now > READS_US;
}

/** Returns whether the step that makes a hop also changes what the map shows. */
export function changesPicture({ code, verb, kind }: Hop): boolean {
  if (code === 'call.containerd') return verb !== 'RunPodSandbox';
  return kind === 'work' ? !/^(?:Decided|Sync)/.test(verb) : code.startsWith('call.');
}
