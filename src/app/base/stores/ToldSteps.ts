import type { CommonStep } from '../story/commonStep.ts';
import { commonStepOf } from '../story/commonStep.ts';
import type { Hop, Story } from '../story/Hop.ts';
import { can } from './permissions.ts';
import { usePlayback } from './playback.ts';
import { useReading } from './reading.ts';
import type { Beat } from './Scene.ts';
import { useView } from './viewStore.ts';

/** A story waits this long for the hop that is particular to it, which may never come, µs. */
const EXPECTED_US = 2e6;

type HopTest = (hop: Hop) => boolean;

/** Returns whether a story may leave anything out. A lesson's text may refer to any step. */
export function maySkip(): boolean {
  const needsAll = useView.getState().presenting || can('guide');
  return !needsAll && usePlayback.getState().playing;
}

function stepOf(hop: Hop, story: Story): CommonStep | undefined {
  const { skipped } = usePlayback.getState();
  const told = story.hops.filter(({ n, head }) => n < hop.n && n === head && !skipped.has(n));
  return commonStepOf(hop, story, told.length);
}

/** Remembers the common steps that this page has told, so that later stories can skip them. */
export class ToldSteps {
  readonly #told = new Set<string>();
  /** The topics that were told before the user's last action. */
  #known: ReadonlySet<string> = new Set();
  /** The hop that the next story goes straight to, and that of the present story. */
  #expected: HopTest | undefined;
  #particular: HopTest | undefined;

  /** Announces what is particular to the next story. Returns how to withdraw that. */
  expect(isParticular: HopTest | undefined): () => void {
    this.#expected = isParticular;
    return () => {
      if (this.#expected === isParticular) this.#expected = undefined;
    };
  }

  /** Begins the story of a new action. */
  nextStory(): void {
    [this.#particular, this.#expected] = [this.#expected, undefined];
    // The caption offers the opening instead, so later stories do not make up for it.
    if (this.#particular) this.#told.add('checked');
    this.#known = new Set(this.#told);
  }

  /** Lets the present story tell everything, because the user has gone back to watch it. */
  tellAll(): void {
    this.#known = new Set();
    this.#particular = undefined;
  }

  /** Returns whether a hop, with its scene, is left out on the way to what is particular to the story. */
  precedesParticular(hop: Hop, { hops }: Story): boolean {
    const isEarly = hop.n > 1 && !hop.failed && hop.at - hops[0]!.at < EXPECTED_US;
    if (!this.#particular || !isEarly || !maySkip() || !useReading.getState().grouped) return false;
    return !hops.slice(0, hop.n).some(this.#particular);
  }

  /** Returns whether the caption of a hop's group is left out. */
  skipsHop(hop: Hop, story: Story): boolean {
    if (hop.role === 'head') return this.#skips(stepOf(hop, story));
    const { playing, grouped, skipped } = usePlayback.getState();
    return playing && grouped && skipped.has(hop.head);
  }

  /** Records that a hop has the caption. */
  tellHop(hop: Hop, story: Story): void {
    this.#tell(stepOf(hop, story));
  }

  /** Returns the first beat to play at or after `from`, and records it as told. */
  nextBeat(beats: readonly Beat[], from: number): number {
    let next = from;
    while (next < beats.length - 1 && this.#skips(beats[next]!.common)) next++;
    this.#tell(beats[next]?.common);
    return next;
  }

  #tell(step: CommonStep | undefined): void {
    if (step) this.#told.add(step.topic);
  }

  #skips(step: CommonStep | undefined): boolean {
    if (!step || !maySkip() || !useReading.getState().grouped) return false;
    // The first request that the user watches is told in full, unless something is particular to it.
    return this.#known.has('checked') && (step.delays || this.#known.has(step.topic));
  }
}
