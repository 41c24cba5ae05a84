import type { Worded } from '../../../protocol/problems.ts';
import type { TimeView } from '../../../protocol/timeAnswer.ts';
import { variablesIn } from '../variables.ts';
import type { Choices, Experiment } from './Experiment.ts';
import type {
  ComparedRun,
  ComparisonState,
  ExperimentRun,
  Reading,
  Readings,
  RunFailure,
} from './ExperimentRun.ts';
import { automaticMeasure, valueText } from './measures.ts';

/** A count is checked on this many seeds, including the one that is drawn. */
export const SEEDS = 5;

/** What is known about one variant. */
export interface Side<Facts> {
  readonly choices: Choices;
  /** One for each seed so far. Only the first is drawn. */
  readonly runs: ExperimentRun<Facts>[];
  /** The first run, while it is being computed. */
  partial?: { readonly progress: number; readonly time: TimeView | undefined } | undefined;
  /** Why the next run failed. No more seeds are tried. */
  failure?: RunFailure | undefined;
}

type Read = (run: ExperimentRun<unknown>) => Reading;

function sharedMeasure({ measure }: Experiment, sides: readonly Side<unknown>[]) {
  const all = sides.flatMap(({ runs }) =>
    runs.flatMap(({ readings }): Readings | [] => readings ?? []),
  );
  return measure.of === 'auto' ? automaticMeasure(all) : undefined;
}

/** Returns how to read the same measure from every run. */
function readerFor(experiment: Experiment, sides: readonly Side<unknown>[]): Read {
  const name = sharedMeasure(experiment, sides);
  return (run) => (name && run.readings && !run.heading ? run.readings[name] : run.measure);
}

function lacksSeeds({ runs, failure }: Side<unknown>, read: Read): boolean {
  return (
    !failure &&
    runs.length < SEEDS &&
    runs.every((run) => run.meetsGoal !== undefined || typeof read(run).value === 'number')
  );
}

/** Returns the side that should run next: both pictures come before any further seed. */
export function nextSide<S extends Side<unknown>>(
  experiment: Experiment,
  sides: readonly S[],
): S | undefined {
  const read = readerFor(experiment, sides);
  const open = sides.filter((side) => lacksSeeds(side, read));
  return open.find(({ runs }) => runs.length === 0) ?? open[0];
}

/** Returns the lowest and the highest reading, once every seed has given a number. */
function rangeOf({ runs }: Side<unknown>, read: Read) {
  const readings = runs
    .map(read)
    .filter((each): each is Reading & { value: number } => typeof each.value === 'number');
  readings.sort((a, b) => Number(a.value > b.value) - Number(a.value < b.value));
  return readings.length < SEEDS ? undefined : { least: readings[0]!, most: readings.at(-1)! };
}

function headingsOf({ runs }: Side<unknown>): readonly string[] {
  return runs.map(({ heading = '' }) => JSON.stringify(heading));
}

function rangeText(side: Side<unknown>, read: Read): Worded | undefined {
  const next = side.runs.length + 1;
  if (side.failure)
    return {
      en: `run ${next} of ${SEEDS} did not finish`,
      ko: `${SEEDS}번 중 ${next}번째 실행 중단됨`,
    };
  const range = rangeOf(side, read);
  if (!range) return undefined;
  const ends = [range.least, range.most];
  const [en, ko] = (['en', 'ko'] as const).map((language) =>
    ends.map(({ value, amount }) => amount?.[language] ?? valueText(value)),
  );
  const headings = headingsOf(side);
  if (en![0] === en![1])
    return new Set(headings).size > 1
      ? undefined
      : { en: `same in all ${SEEDS} runs`, ko: `${SEEDS}번 실행 모두 같음` };
  // Two numbers would mean nothing beside a heading that has none.
  if (side.runs[0]!.heading && !variablesIn(headings[0]!).includes('value')) return undefined;
  return {
    en: `${en!.join(range.most.amount ? ' to ' : '–')} in ${SEEDS} runs`,
    ko: `${SEEDS}번 실행한 범위: ${ko!.join('~')}`,
  };
}

function compared<Facts>(side: Side<Facts>, read: Read): ComparedRun<Facts> {
  const { choices, runs, partial, failure } = side;
  const [run] = runs;
  if (!run && failure) return { choices, status: 'failed', progress: 1, error: failure };
  if (!run) return { choices, status: 'running', progress: 0, ...partial };
  const { time, picture, problems, meetsGoal, answer, sentence } = run;
  const met = runs.filter((each) => each.meetsGoal).length;
  const goalRuns =
    meetsGoal === undefined || lacksSeeds(side, read) ? undefined : { met, of: runs.length };
  return {
    choices,
    status: 'done',
    goalRuns,
    progress: 1,
    time,
    picture,
    problems,
    meetsGoal,
    answer,
    sentence,
    outcome: read(run).outcome,
    value: read(run).value,
    range: rangeText(side, read),
  };
}

function differenceOf(sides: readonly Side<unknown>[], read: Read): ComparisonState['difference'] {
  if (sides.some((side) => lacksSeeds(side, read))) return 'checking';
  const [before, after] = sides.map((side) => rangeOf(side, read));
  if (!before || !after) return 'none';
  const overlap = before.least.value <= after.most.value && after.least.value <= before.most.value;
  // The file can tell results with the same number apart, as "Pending" from "crashing".
  const [first, second] = sides.map(headingsOf);
  return overlap && first!.some((heading) => second!.includes(heading)) ? 'unclear' : 'clear';
}

/** Returns what to show of Before and, if there is one, After. */
export function compareRuns<Facts>(
  experiment: Experiment,
  sides: readonly Side<Facts>[],
): ComparisonState<Facts> {
  const read = readerFor(experiment, sides);
  const [before, after] = sides.map((side) => compared(side, read));
  const measure = sharedMeasure(experiment, sides);
  return { before: before!, after, measure, difference: differenceOf(sides, read) };
}
