import type { Frame } from '../../../protocol/messages.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import type { Clock } from '../kit/Timer.ts';
import type { Hop, Story } from '../story/Hop.ts';
import { happened } from '../story/hopTimes.ts';
import { longer, Stories } from '../story/Stories.ts';
import { extendStory, jumpToStory, showStory, usePlayback } from './playback.ts';

/** Story refresh interval at paces other than Story, where every frame has hops, ms. */
const CALM_MS = 400;

/** Reads trace rows into stories, and chooses the story that the page displays. */
export class StoryFeed {
  readonly #clock: Clock;
  readonly #stories = new Stories();
  #branch = 0;
  /** When the story was last updated, ms, and whether rows were read since. */
  #publishedAt = -Infinity;
  #unpublished = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Is true when the displayed story was updated a moment ago. */
  get isFresh(): boolean {
    return this.#clock.now() - this.#publishedAt < CALM_MS;
  }

  /** Returns whether a newer story has begun and has no hop yet, or begins in frames that wait. */
  isSuperseded(queue: readonly Frame[]): boolean {
    // A command during a replay may get the root of one that the old branch has later.
    const begins = ({ past, trace }: Frame): boolean =>
      (past?.branch ?? this.#branch) !== this.#branch || this.#stories.beginsStory(trace);
    return this.#stories.superseded || queue.some(begins);
  }

  /** Returns the last `count` hops that were read. */
  newestHops(count: number): readonly Hop[] {
    return this.#stories.newest?.hops.slice(-count) ?? [];
  }

  /** Returns how many hops of a story the rows up to the present moment contain. */
  hopsRead(story: Story | undefined): number {
    const read = this.#stories.newest;
    return read && read.root === story?.root ? read.hops.length : 0;
  }

  /** Makes the next command begin a story of its own, after those of the frames that wait. */
  separate(queue: readonly Frame[]): void {
    this.#stories.separate(queue.flatMap((f) => f.trace));
  }

  /** Reads a frame's rows into their stories. */
  read(f: Frame): void {
    if (f.past && f.past.branch !== this.#branch) {
      this.#branch = f.past.branch;
      this.#stories.forgetFuture();
      const story = this.#stories.newest;
      const shown = story?.hops.length ?? 0;
      showStory(story, shown, shown);
    }
    this.#stories.push(f.trace, f.omitted);
    this.#unpublished ||= f.trace.length > 0;
  }

  /** Displays the newest story so far. Returns the number of hops not yet shown. */
  publish(): number {
    const latest = this.#stories.newest;
    if (!latest || !this.#unpublished) return 0;
    this.#unpublished = false;
    this.#publishedAt = this.#clock.now();
    const { root } = latest;
    const { story, shown } = usePlayback.getState();
    if (story?.root !== root) {
      // At the moment of a story's first hop, the newest one that was read is the story before.
      if (story && story.root > root && shown > 0) return 0;
      if (story) this.#stories.remember(story);
      showStory(this.#stories.whole, 0, 0);
      return latest.hops.length;
    }
    const newer = longer(story, latest);
    if (newer !== story) extendStory(newer);
    return Math.max(0, latest.hops.length - shown);
  }

  /** Displays the newest story of some rows, at hop `n`. Returns the number of its hops. */
  select(rows: readonly TraceRowView[], n: number): number {
    this.#stories.clear();
    this.#stories.push(rows);
    const story = this.#stories.newest;
    const shown = story?.hops.length ?? 0;
    jumpToStory(story, Math.min(n, shown), shown);
    return shown;
  }

  /**
   * Handles the first frame of an epoch. The story stays known after a seek on its branch. Returns the
   * root of the one chain whose rows are needed, or undefined for all.
   */
  restart(f: Frame, isSeek: boolean): number | undefined {
    this.#stories.rewind();
    const branch = f.past?.branch ?? 0;
    const same = isSeek && branch === this.#branch;
    this.#branch = branch;
    const { story } = usePlayback.getState();
    if (!same) {
      this.#stories.clear();
      showStory(undefined, 0, 0);
    }
    if (!same || !story) return undefined;
    this.#stories.remember(story);
    const roots = this.#stories.rootsOf(story.root);
    return roots.length === 1 ? roots[0] : undefined;
  }

  /** Adds the hops of a moment that is not drawn to the displayed story. */
  lookAhead(rows: readonly TraceRowView[]): void {
    this.#stories.push(rows);
    const story = this.#stories.whole;
    if (story && story.root >= (usePlayback.getState().story?.root ?? 0)) extendStory(story);
  }

  /**
   * Displays the story of the moment `now`: the present one at hop `wanted`; for 0 the newest that has
   * begun, or else the first future one.
   */
  arrive(rows: readonly TraceRowView[], now: number, wanted: number): void {
    this.#stories.push(rows);
    const story = wanted > 0 ? usePlayback.getState().story : this.#stories.whole;
    const hops = story?.hops ?? [];
    const lit = Math.min(wanted, hops.length) || happened(hops, now);
    jumpToStory(story, lit, Math.max(lit, this.hopsRead(story)));
  }
}
