import { create } from 'zustand';
import type { Progress } from '../../protocol/messages.ts';
import type { Hop, Story } from '../story/Hop.ts';

/** Where the telling stands. */
export interface Playback {
  /** The viewer lets time pass. */
  readonly playing: boolean;
  /** The chain that is told: that of the newest command. In the past also what is known to come. */
  readonly story: Story | undefined;
  /** Number of the lit hop, from 1; 0 for none. */
  readonly lit: number;
  /** Number of the newest hop that has happened; those after it are known from before a seek. */
  readonly shown: number;
  /** The hop that just lit up travels; a hop looked at again stands. */
  readonly travels: boolean;
  /** The caption is that of the lit hop's group. False after a step or a jump. */
  readonly grouped: boolean;
  /** The caption's reading time has not passed yet. */
  readonly reading: boolean;
  /** The clock goes to this moment of the past, µs; 0: it does not. */
  readonly seeking: number;
  /** How far it has come, when that takes longer than an instant. */
  readonly progress: Progress | undefined;
}

export const usePlayback = create<Playback>(() => ({
  playing: true,
  story: undefined,
  lit: 0,
  shown: 0,
  travels: false,
  grouped: false,
  reading: false,
  seeking: 0,
  progress: undefined,
}));

/** The hop that is lit, if any. */
export function litHop(p: Playback): Hop | undefined {
  return p.lit === 0 ? undefined : p.story?.hops[p.lit - 1];
}

/** Returns the hop that the caption is about: the lit one, or the first of its group. */
export function captionHop(p: Playback): Hop | undefined {
  const hop = litHop(p);
  return hop && p.grouped ? p.story?.hops[hop.head - 1] : hop;
}
