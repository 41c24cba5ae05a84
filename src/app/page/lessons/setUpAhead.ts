import { Attempt } from '../../../course/lessons/Attempt.ts';
import type { TaskRecord } from '../../../course/lessons/TaskRecord.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import type { ProjectFiles } from '../../../course/lessons/project.ts';
import type { StartFailure } from '../../../course/lessons/startProject.ts';
import { startConfig } from '../../../course/lessons/startConfig.ts';
import type { Results } from '../../../protocol/orders.ts';
import { fetchLate } from '../../base/kit/fetchLate.ts';
import { templateText } from '../../base/stores/templateText.ts';
import type { Entry } from '../curriculum/catalogue.ts';
import { savedStages } from './project/savedProject.ts';
import { endHidden, hiddenCluster, nextHidden } from './hiddenCluster.ts';

/** A hidden cluster at the beginning of a lesson's first task, and what its setup has written. */
export interface SetUp {
  readonly hidden: number;
  readonly end: Results['bookmark'];
  readonly records: readonly TaskRecord[];
  readonly files: ReadonlyMap<string, string>;
  readonly stages: readonly ProjectFiles[] | undefined;
  readonly failure: StartFailure | undefined;
}

const begun = new WeakMap<Lesson, Promise<SetUp | undefined>>();

async function setUp(entry: Entry, signal: AbortSignal): Promise<SetUp> {
  const { lesson } = entry;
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
  const stages = await savedStages(entry, 0);
  const failure = await attempt.prepare(0, stages);
  const end = await cluster.order({ ask: 'bookmark' });
  return { hidden, end, records: attempt.records, files, stages, failure };
}

/** Runs the start of a lesson out of sight. If that fails, the lesson is set up as usual, which explains why. */
export function setUpAhead(entry: Entry, signal: AbortSignal): void {
  begun.set(
    entry.lesson,
    setUp(entry, signal).catch(() => undefined),
  );
}

/** Hands over the result of `setUpAhead`, once. */
export async function takeSetUp(
  lesson: Lesson,
  stages: SetUp['stages'],
): Promise<SetUp | undefined> {
  const work = begun.get(lesson);
  begun.delete(lesson);
  const done = await work;
  // The learner may have gone on writing in the lesson before.
  if (JSON.stringify(done?.stages) !== JSON.stringify(stages)) return undefined;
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
