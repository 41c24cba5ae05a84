import { ownKinds } from '../../../clients/kubectl/resources/customKinds.ts';
import { chapterConfig, chapterRelease } from '../../../course/lessons/lecture/chapterConfig.ts';
import type { Chapter, Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import type { Position } from '../../../protocol/Position.ts';
import { pageDownloads } from '../../base/download/pageDownloads.ts';
import { showChangedBehavior } from '../../base/stores/changedBehavior.ts';
import { LECTURE_PROFILE } from '../../base/stores/lectureStore.ts';
import { templateText } from '../../base/stores/templateText.ts';
import { hiddenCluster, nextHidden, endHidden } from '../lessons/hiddenCluster.ts';
import { Rehearsal } from './Rehearsal.ts';
import type { Slide } from './Slide.ts';

/** The slides of a step, and how far its chapter had run when the step ended. */
export interface RehearsedStep {
  readonly slides: readonly Slide[];
  readonly end: Position;
}

/** A chapter's rehearsal in a hidden cluster. It runs in short turns, and stands still between them. */
export class ChapterRun {
  readonly hidden = nextHidden();
  readonly steps: RehearsedStep[] = [];
  /** Resolves to the position after the boot. */
  readonly started: Promise<Position>;
  readonly #abort = new AbortController();
  readonly #cluster = hiddenCluster(this.hidden);
  readonly #withKinds = ownKinds();
  readonly #onSlow: Rehearsal['onSlow'];
  readonly #hasNote: boolean;
  #resume: () => void;
  #turn: { readonly end: () => void; readonly fail: (error: unknown) => void } | undefined;

  constructor(lecture: Lecture, chapter: Chapter, onSlow: Rehearsal['onSlow']) {
    const { order } = this.#cluster;
    const config = chapterConfig(chapter);
    this.started = order({ ask: 'startTrial', config, variation: 0, keepsPast: true }).then(() =>
      order({ ask: 'bookmark' }),
    );
    // A slide names a command that fails now, but not a container.
    this.#hasNote = chapter === lecture.chapters.find((one) => chapterRelease(one) === '1.1');
    if (this.#hasNote) showChangedBehavior({ containers: true, webhooks: [] }, LECTURE_PROFILE);
    // The first turn reports a failure.
    this.started.catch(() => undefined);
    const port = {
      ...this.#cluster,
      template: templateText,
      downloads: pageDownloads(),
      pause: this.#pause,
    };
    const rehearsal = new Rehearsal(lecture, port, this.#abort.signal);
    this.#onSlow = onSlow;
    rehearsal.onSlow = (slow) => this.#abort.signal.aborted || onSlow(slow);
    this.#resume = () =>
      void this.#run(rehearsal.steps(chapter)).catch((error: unknown) => this.#turn?.fail(error));
  }

  /** Runs one action, some seconds of waiting, or the rest of a step. Turns must not overlap. */
  takeTurn(): Promise<void> {
    this.#abort.signal.throwIfAborted();
    return this.#withKinds(
      () =>
        new Promise<void>((end, fail) => {
          this.#turn = { end, fail };
          this.#resume();
        }),
    );
  }

  /** Ends the rehearsal and deletes its cluster. */
  close(): void {
    this.#abort.abort();
    if (this.#hasNote) showChangedBehavior(undefined);
    this.#onSlow(undefined);
    this.#turn?.fail(this.#abort.signal.reason);
    endHidden(this.hidden);
  }

  async #run(steps: AsyncIterable<readonly Slide[]>): Promise<void> {
    let end = await this.started;
    for await (const slides of steps) {
      // A failed step shows its error at the previous moment, even if its cluster has crashed.
      if (slides[0]!.error === undefined || slides[0]!.at > end.at)
        end = await this.#cluster.order({ ask: 'bookmark' });
      this.steps.push({ slides, end });
      await this.#pause();
    }
  }

  readonly #pause = (): Promise<void> =>
    new Promise((resume) => {
      this.#resume = resume;
      this.#turn!.end();
    });
}
