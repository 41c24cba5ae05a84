import { create } from 'zustand';
import { conclusionOf } from '../story/conclusionOf.ts';
import type { Hop } from '../story/Hop.ts';
import type { Playback } from './playback.ts';
import { captionHop, litHop, usePlayback } from './playback.ts';
import { useScene } from './sceneStore.ts';
import { readTime } from './timeStore.ts';

/** The view Application has a line on its state, which follows a story sooner, µs. */
export const APPLICATION_US = 4e6;

/** Returns the age at which the lit hop no longer describes the cluster, µs. */
export function outdatedAfter(p: Playback, storyPace: boolean, isApplication: boolean): number {
  if (!storyPace) return isApplication ? APPLICATION_US : 20e6;
  if (p.playing ? p.reading : !isApplication) return Infinity;
  // The end of a long story is only counted, and a conclusion says more than the last side effect.
  const isAtEnd = p.playing && p.lit === p.story?.hops.length;
  if (isAtEnd && (p.story?.more || conclusionOf(p.story))) return 3e6;
  // After a fault, minutes pass between the hops, and the last one explains the wait.
  if (p.story?.hops[0]?.kind === 'work') return Infinity;
  if (isAtEnd && p.skipped.has(p.lit) && !litHop(p)?.failed) return 3e6;
  return isApplication ? APPLICATION_US : 60e6;
}

/** A hop that is still the newest of its story, but older than what the user has seen since. */
export const useOutdatedHop = create<Hop | undefined>(() => undefined);

/** Lets the caption describe the present state in place of its hop. */
export function outdateHop(): void {
  useOutdatedHop.setState(captionHop(usePlayback.getState()), true);
}

/** A pause keeps its hop, but the pause at the end of a replay must not bring back one that had long passed. */
export function outdateOldHop(): void {
  const p = { ...usePlayback.getState(), playing: true, reading: false };
  const hop = p.lit === p.shown ? litHop(p) : undefined;
  if (hop && readTime().now - hop.at > outdatedAfter(p, true, false)) outdateHop();
}

// A request in the view Application has no story that would replace the last one.
useScene.subscribe((_, was) => was.owner === 'request' && outdateHop());
