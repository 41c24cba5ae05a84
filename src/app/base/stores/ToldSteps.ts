import type { CommonStep } from '../story/commonStep.ts';
import { commonStepOf } from '../story/commonStep.ts';
import type { Hop, Story } from '../story/Hop.ts';
import { useLessonOpen } from './lessonStore.ts';
import { usePlayback } from './playback.ts';
import { useReading } from './reading.ts';
import type { Beat } from './Scene.ts';
import { useView } from './viewStore.ts';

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

  /** Begins the story of a new action. */
  nextStory(): void {
    this.#known = new Set(this.#told);
  }

  /** Lets the present story tell everything, because the user has gone back to watch it. */
  tellAll(): void {
    this.#known = new Set();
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
    // A lesson's text may refer to any step.
    const needsAll = useView.getState().presenting || useLessonOpen.getState();
    const isGrouped = usePlayback.getState().playing && useReading.getState().grouped;
    if (!step || needsAll || !isGrouped) return false;
    // The first request that the user watches is told in full.
    return this.#known.has('checked') && (step.delays || this.#known.has(step.topic));
  }
}
