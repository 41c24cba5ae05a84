import { Attempt } from '../../../lessons/Attempt.ts';
import type { TaskRecord } from '../../../lessons/TaskRecord.ts';
import type { Lesson } from '../../../lessons/Lesson.ts';
import { startConfig } from '../../../lessons/startConfig.ts';
import type { Results } from '../../../protocol/orders.ts';
import { fetchLate } from '../../base/kit/fetchLate.ts';
import { templateText } from '../../base/stores/templateText.ts';
import { endHidden, hiddenCluster, nextHidden } from './hiddenCluster.ts';

/** A hidden cluster at the beginning of a lesson's first task, and what its setup has written. */
export interface SetUp {
  readonly hidden: number;
  readonly end: Results['bookmark'];
  readonly records: readonly TaskRecord[];
  readonly files: ReadonlyMap<string, string>;
}

const begun = new WeakMap<Lesson, Promise<SetUp | undefined>>();

async function setUp(lesson: Lesson, signal: AbortSignal): Promise<SetUp> {
  const hidden = nextHidden();
  const cluster = hiddenCluster(hidden);
  const files = new Map<string, string>();
  const attempt = new Attempt(lesson, {
    ...cluster,
    transport: cluster.hurried,
    template: (id) => fetchLate(() => templateText(id)),
    files: {
      names: () => [...files.keys()],
      read: (name) => files.get(name),
      write: (name, text) => void files.set(name, text),
      remove: (name) => void files.delete(name),
    },
  });
  signal.addEventListener('abort', () => {
    begun.delete(lesson);
    attempt.end();
    endHidden(hidden);
  });
  await cluster.order({
    ask: 'startTrial',
    config: startConfig(lesson.start),
    variation: 0,
    keepsPast: true,
  });
  await cluster.order({ ask: 'now' });
  await attempt.prepare(0);
  return { hidden, end: await cluster.order({ ask: 'bookmark' }), records: attempt.records, files };
}

/** Runs the start of a lesson out of sight. If that fails, the lesson is set up as usual, which explains why. */
export function setUpAhead(lesson: Lesson, signal: AbortSignal): void {
  begun.set(
    lesson,
    setUp(lesson, signal).catch(() => undefined),
  );
}

/** Hands over the result of `setUpAhead`, once. */
export async function takeSetUp(lesson: Lesson): Promise<SetUp | undefined> {
  const work = begun.get(lesson);
  begun.delete(lesson);
  const done = await work;
  // A worker that was restarted has lost it.
  return (
    done &&
    hiddenCluster(done.hidden)
      .order({ ask: 'now' })
      .then(
        () => done,
        () => undefined,
      )
  );
}
