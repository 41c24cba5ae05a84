import type { Hop } from './Hop.ts';

/** At Story pace a frame has few hops, and ends shortly after the last one, µs. */
const FRAME_HOPS_MAX = 12;
const AFTER_HOP_US = 5e6;

/** Returns how many hops of a story lie at or before a moment. */
export function happened(hops: readonly Hop[], now: number): number {
  return hops.findLastIndex((h) => h.at <= now) + 1;
}

/** Returns whether the clock did not wait at the new hops of a frame, so that the map is past them. */
export function ranAhead(hops: readonly Hop[], now: number): boolean {
  return hops.length > FRAME_HOPS_MAX || now - (hops.at(-1)?.until ?? now) > AFTER_HOP_US;
}

/** Returns whether the step that makes a hop also changes what the map shows. */
export function changesPicture({ code, verb, kind }: Hop): boolean {
  if (code === 'call.containerd') return verb !== 'RunPodSandbox';
  return kind === 'work' ? !/^(?:Decided|Sync)/.test(verb) : code.startsWith('call.');
}
