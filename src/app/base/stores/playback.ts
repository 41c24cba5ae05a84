import { create } from 'zustand';
import type { LastAction } from '../../../protocol/lastAction.ts';
import type { Opening, Progress } from '../../../protocol/messages.ts';
import { isDescribed } from '../story/groups.ts';
import type { Hop, Story } from '../story/Hop.ts';

/** The state of story playback. */
export interface Playback {
  /** Is true unless the user has paused. */
  readonly playing: boolean;
  /** The displayed chain, that of the newest command. In the past it includes future hops. */
  readonly story: Story | undefined;
  /** Number of the lit hop, from 1; 0 for none. */
  readonly lit: number;
  /** Number of the newest hop that has happened; those after it are known from before a seek. */
  readonly shown: number;
  /** Is true while a new hop is animated; a revisited hop is static. */
  readonly travels: boolean;
  /** The caption is that of the lit hop's group. False after a step or a jump. */
  readonly grouped: boolean;
  /** The numbers of the hops that have passed without a caption. */
  readonly skipped: ReadonlySet<number>;
  /** The caption's reading time has not passed yet. */
  readonly reading: boolean;
  /** The target of the seek in progress in µs, or 0. */
  readonly seeking: number;
  /** The progress of a seek or of a reload's replay, unless it finishes almost at once. */
  readonly progress: Progress | undefined;
  /** After Undo and until the next action: the branch that has the change, and its end in µs. */
  readonly undone?: { readonly branch: number; readonly until: number } | undefined;
  /** What the last Undo has dropped. */
  readonly undoneAction?: LastAction;
  /** Is set while a preset cluster is opened. */
  readonly opening?: Opening | undefined;
  /** Is true after a preset was refused for lack of memory. */
  readonly noRoom?: boolean;
}

export const usePlayback = create<Playback>(() => ({
  playing: true,
  story: undefined,
  lit: 0,
  shown: 0,
  travels: false,
  grouped: false,
  skipped: new Set(),
  reading: false,
  seeking: 0,
  progress: undefined,
}));

/** Returns the hop that is lit, if any. While hops are grouped, it is one that the caption describes. */
export function litHop(p: Playback): Hop | undefined {
  const hops = p.story?.hops ?? [];
  let i = p.lit - 1;
  while (p.grouped && i > 0 && hops[i] && (!isDescribed(hops[i]!) || p.skipped.has(i + 1))) i--;
  return hops[i];
}

/** Returns the hop that the caption is about: the lit one, or the first of its group. */
export function captionHop(p: Playback): Hop | undefined {
  const hop = litHop(p);
  return hop && p.grouped ? p.story?.hops[hop.head - 1] : hop;
}

/** Lets the controls show that the clock runs or is paused. */
export function setPlaying(playing: boolean): void {
  usePlayback.setState({ playing });
}

/** Plays on from the newest hop that has happened. */
export function playOn(): void {
  usePlayback.setState((p) => ({ playing: true, lit: p.shown, travels: false }));
}

/** Pauses for a step, whose caption is that of one hop. */
export function pauseForStep(): void {
  usePlayback.setState({ playing: false, grouped: false });
}

/** Displays another chain, of which `shown` hops have happened. */
export function showStory(story: Story | undefined, lit: number, shown: number): void {
  usePlayback.setState({ story, lit, shown, skipped: new Set() });
}

/** Displays a chain at the hop that the user went to, with that hop's own caption. */
export function jumpToStory(story: Story | undefined, lit: number, shown: number): void {
  usePlayback.setState({ story, lit, shown, grouped: false, skipped: new Set() });
}

/** Takes a version of the chain with more hops. The lit hop stays. */
export function extendStory(story: Story): void {
  usePlayback.setState({ story });
}

/** Lights a hop that has happened before. */
export function lightHop(lit: number): void {
  usePlayback.setState({ lit, travels: false });
}

/** Lights the newest hop that has happened; by default without an animation. */
export function reachHop(
  n: number,
  how: Partial<Pick<Playback, 'travels' | 'grouped'>> = {},
): void {
  usePlayback.setState({ lit: n, shown: n, travels: false, ...how });
}

/** Passes the next hop, and leaves the caption and the light where they are. */
export function skipHop(n: number): void {
  const skipped = new Set(usePlayback.getState().skipped).add(n);
  usePlayback.setState({ lit: n, shown: n, travels: false, grouped: true, skipped });
}

/** Ends the animation of the lit hop. */
export function landHop(): void {
  usePlayback.setState({ travels: false });
}

/** Records whether the caption's reading time runs. */
export function setReading(reading: boolean): void {
  if (usePlayback.getState().reading !== reading) usePlayback.setState({ reading });
}

/** Pauses for a seek that ends at this time, µs. */
export function beginSeek(seeking: number): void {
  usePlayback.setState({ playing: false, travels: false, seeking, undone: undefined });
}

/** Records that the last seek has ended. */
export function endSeek(): void {
  usePlayback.setState({ seeking: 0, progress: undefined });
}

/** Shows the progress of a seek or a replay; undefined removes it. */
export function showProgress(progress: Progress | undefined): void {
  usePlayback.setState({ progress });
}

/** Offers Redo of the change on this branch; undefined withdraws the offer. */
export function offerRedo(undone: Playback['undone']): void {
  if (usePlayback.getState().undone !== undone) usePlayback.setState({ undone });
}

/** Records the action that Undo is about to drop. */
export function nameUndone(undoneAction: LastAction): void {
  usePlayback.setState({ undoneAction });
}

/** Shows how far a preset cluster has been opened; undefined removes the note. */
export function showOpening(opening: Opening | undefined): void {
  usePlayback.setState({ opening });
}

/** Shows or closes the note that there is no room for a preset. */
export function setNoRoom(noRoom: boolean): void {
  usePlayback.setState({ noRoom });
}
