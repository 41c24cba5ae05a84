import type { Chapter, Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { loadShell, runsCommands } from '../../../course/lessons/runCommand.ts';
import { fetchLate } from '../../base/kit/fetchLate.ts';
import { templateText } from '../../base/stores/templateText.ts';
import { loadPicture } from '../pictures/loadPicture.ts';
import { loadShellFor } from '../lessons/loadShellFor.ts';
import type { RehearsedStep } from './ChapterRun.ts';
import { ChapterRun } from './ChapterRun.ts';
import type { Rehearsal } from './Rehearsal.ts';
import { loadEvidence } from './Rehearsal.ts';
import { loadEntry } from '../pictures/pictureTable.ts';

/** The most hidden clusters of a lecture. Each keeps its past, which takes 10 MB or more. */
export const RUNS_MAX = 16;

/** Is a function of its own, so that its failure does not count as the user's first attempt. */
const prefetchShell = () => loadShell();

/** Returns the names of the manifests that a part of a chapter shows or uses. */
function manifestsIn({ start, steps }: Pick<Chapter, 'start' | 'steps'>): readonly string[] {
  const actions = [...start.steps, ...steps.flatMap((step) => ('do' in step ? step.do : []))];
  return [
    ...steps.map((step) => ('file' in step ? step.file : undefined)),
    ...actions.map((action) => action.apply),
    ...actions.flatMap((action) => ('at' in action ? Object.values(action.files ?? {}) : [])),
  ].filter((name) => name !== undefined);
}

/** The runs of a lecture's chapters. Each goes only as far as it is asked to, and continues from there. */
export class Rehearsals {
  readonly lecture: Lecture;
  /** Gets the ID and the slides of each step that has run. */
  onStep: (id: string, slides: RehearsedStep['slides']) => void = () => undefined;
  readonly #onSlow: Rehearsal['onSlow'];
  /** By chapter. The most recently used one is last. */
  readonly #runs = new Map<number, ChapterRun>();
  #turns: Promise<unknown> = Promise.resolve();
  #isClosed = false;
  /** The step whose code was requested last. */
  #fetched: OutlineEntry | undefined;

  constructor(lecture: Lecture, onSlow: Rehearsal['onSlow']) {
    this.lecture = lecture;
    this.#onSlow = onSlow;
  }

  /** Returns a step, if its chapter has been run that far. */
  stepOf({ chapter, index }: OutlineEntry): RehearsedStep | undefined {
    return this.#runs.get(chapter)?.steps[index];
  }

  /** Returns a chapter's run, which the first call starts. */
  runOf(chapter: number): ChapterRun {
    if (this.#isClosed) throw new Error('the lecture was closed');
    const { lecture } = this;
    const run =
      this.#runs.get(chapter) ?? new ChapterRun(lecture, lecture.chapters[chapter]!, this.#onSlow);
    this.#runs.delete(chapter);
    this.#runs.set(chapter, run);
    if (this.#runs.size > RUNS_MAX) this.#drop(this.#runs.keys().next().value!);
    return run;
  }

  /** Runs a chapter for one turn towards a step. `isAwaited` means that the user is waiting for it. */
  async approach(entry: OutlineEntry, isAwaited: boolean): Promise<void> {
    await this.#fetchCode(entry, isAwaited);
    const turn = this.#turns.then(() =>
      this.stepOf(entry) ? undefined : this.#takeTurn(entry.chapter),
    );
    this.#turns = turn.catch(() => this.#drop(entry.chapter));
    await turn;
  }

  /** Resolves when the turn that is under way has ended. */
  async idle(): Promise<void> {
    await this.#turns;
  }

  /** Deletes all runs, so that they start again when they are needed. */
  clear(): void {
    for (const chapter of this.#runs.keys()) this.#drop(chapter);
  }

  close(): void {
    this.#isClosed = true;
    this.clear();
  }

  async #takeTurn(chapter: number): Promise<void> {
    const run = this.runOf(chapter);
    const index = run.steps.length;
    await run.takeTurn();
    const ended = run.steps[index];
    if (ended && !this.#isClosed)
      this.onStep(this.lecture.chapters[chapter]!.steps[index]!.id, ended.slides);
  }

  #drop(chapter: number): void {
    this.#runs.get(chapter)?.close();
    this.#runs.delete(chapter);
  }

  /** In the background, a failed download must neither show a notice nor become a slide's error. */
  async #fetchCode(entry: OutlineEntry, isAwaited: boolean): Promise<void> {
    if (entry === this.#fetched) return;
    const { start, steps: all } = this.lecture.chapters[entry.chapter]!;
    const steps = all.slice(this.#runs.get(entry.chapter)?.steps.length, entry.index + 1);
    const hasEvidence = steps.some((step) => 'do' in step && (step.output ?? step.yaml));
    const entries = Promise.all(
      steps.filter((step) => 'view' in step).map((step) => fetchLate(() => loadEntry(step))),
    );
    const code = Promise.all([
      entries,
      hasEvidence && fetchLate(loadEvidence),
      ...manifestsIn({ start, steps })
        .filter((name) => !Object.hasOwn(this.lecture.files, name))
        .map((name) => fetchLate(() => templateText(name))),
      ...steps.filter((step) => step.kind === 'scene').map((step) => loadPicture(step)),
    ]);
    // The step that needs the code reports a failed download.
    code.catch(() => undefined);
    if (isAwaited) await Promise.all([entries, loadShellFor({ start, steps })]);
    else await Promise.all([code, runsCommands({ start, steps }) && fetchLate(prefetchShell)]);
    this.#fetched = entry;
  }
}
