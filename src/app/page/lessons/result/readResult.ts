import type { Transport } from '../../../../clients/kubectl/client/Transport.ts';
import type { Attempt } from '../../../../course/lessons/Attempt.ts';
import type { Mark, TaskRecord } from '../../../../course/lessons/TaskRecord.ts';
import { runSteps } from '../../../../course/lessons/steps.ts';
import { withTimeLimit } from '../../../../course/lessons/withTimeLimit.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import type { PictureFacts } from '../../../base/picture/PictureEntry.ts';
import { readRunPicture } from '../../pictures/readRunPicture.ts';
import type { ResultPicture } from './resultPictures.ts';
import { namedPicture, resultPictures } from './resultPictures.ts';

/** The pictures of a task's start and end. */
export type Result = Readonly<Record<'before' | 'after', PictureFacts>>;

/** The connection to a hidden cluster beside the lesson's. */
interface Copy {
  readonly order: SendOrder;
  readonly hurried: Transport;
}

/** Reads pictures of a finished task from copies of the cluster's past, so that nothing is stored or rewound. */
class ResultReader {
  readonly #attempt: Attempt;
  readonly #record: TaskRecord;
  readonly #copy: Copy;
  readonly #signal: AbortSignal;

  constructor(attempt: Attempt, record: TaskRecord, copy: Copy, signal: AbortSignal) {
    this.#attempt = attempt;
    this.#record = record;
    this.#copy = copy;
    this.#signal = signal;
  }

  /** Reads the keys of what the learner has acted on and changed. */
  async readSubject(): Promise<readonly string[] | undefined> {
    const { begun, done } = this.#record;
    await this.#goTo(done!);
    const effects = await this.#order({ ask: 'effects', since: begun.at });
    return effects?.subject.length ? effects.subject : undefined;
  }

  /** Reads the first picture that has something to show. Its object may not exist yet, or no longer. */
  async readFirst(pictures: readonly ResultPicture[], moment: Mark): Promise<PictureFacts> {
    for (const picture of pictures.slice(0, -1)) {
      const read = await this.#read(picture, moment).catch(() => undefined);
      if (read?.facts !== undefined && read.values['lastBeat'] !== 'none') return read;
    }
    return this.#read(pictures.at(-1)!, moment);
  }

  async #read({ do: steps, ...picture }: ResultPicture, moment: Mark): Promise<PictureFacts> {
    const { begun, vars } = this.#record;
    const begin = () => readRunPicture(picture, this.#order, vars);
    if (steps) {
      await this.#goTo(moment);
      const finish = await begin();
      return finish({ output: await this.#run(steps) });
    }
    await this.#goTo(begun);
    const finish = await begin();
    // A scene is read from the task's trace, which a reload drops and a replay makes again.
    if (moment !== begun) await this.#goTo(moment, 'scene' in picture ? begun.at : moment.at);
    return finish({ output: '' });
  }

  readonly #order: SendOrder = async (order) => {
    this.#signal.throwIfAborted();
    return this.#copy.order(order);
  };

  async #goTo({ at, commands }: Mark, from = at): Promise<void> {
    const past = { at: from, commands };
    await this.#order({ ask: 'startTrial', variation: 0, keepsPast: true, past });
    const { now } = await this.#order({ ask: 'inventory', kinds: [] });
    await this.#order({ ask: 'advance', us: Math.max(0, at - now) });
  }

  /** A step that fails at the task's start is often what the picture is about. */
  async #run(steps: NonNullable<ResultPicture['do']>): Promise<string> {
    const context = {
      order: this.#order,
      transport: this.#copy.hurried,
      manifest: this.#attempt.manifest,
      vars: this.#record.vars,
    };
    const tolerant = steps.map((step) => ({ ...step, mayFail: true }));
    const { output } = await withTimeLimit('result.do', this.#signal, (signal) =>
      runSteps(tolerant, { ...context, signal }),
    );
    return output;
  }
}

/** Reads Before and After of a finished task. */
export async function readResult(
  attempt: Attempt,
  index: number,
  copy: Copy,
  signal: AbortSignal,
): Promise<Result> {
  const record = attempt.recordOf(index)!;
  const reader = new ResultReader(attempt, record, copy, signal);
  const isNamed = namedPicture(attempt.lesson.tasks[index]!) !== undefined;
  const focus = isNamed ? undefined : await reader.readSubject();
  const pictures = resultPictures(attempt.lesson, index, focus);
  const before = await reader.readFirst(pictures, record.begun);
  return { before, after: await reader.readFirst(pictures, record.done!) };
}
