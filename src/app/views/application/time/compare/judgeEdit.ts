import type {
  ComparedRun,
  ComparisonState,
} from '../../../../../course/lessons/experiment/ExperimentRun.ts';
import type { NoteTone } from '../../../../../protocol/timeNotes.ts';
import type { ProblemChanges } from './problemChanges.ts';
import { problemChanges } from './problemChanges.ts';

/** The answer to "did my change help?". */
export interface Judgment {
  readonly verdict: 'running' | 'failed' | 'better' | 'worse' | 'mixed' | 'same' | 'unclear';
  /** It is `good` only if nothing is left to fix. */
  readonly tone: NoteTone;
  /** Is set once both versions have run. */
  readonly problems?: ProblemChanges;
}

const SEVERITIES = { good: 0, neutral: 0, warning: 1, bad: 2 } as const;

function severityOf({ outcome, time }: ComparedRun): number {
  return Math.max(
    ...[outcome, time?.explanation?.outcome].map((each) => SEVERITIES[each?.tone ?? 'neutral']),
  );
}

/** Returns whether any request got a good response. */
function hasServed({ time }: ComparedRun): boolean {
  return !!time?.recording?.pods.some(({ requests }) => requests.total > requests.failed);
}

function trendOf(before: number, after: number): Judgment['verdict'] {
  return before === after ? 'same' : after < before ? 'better' : 'worse';
}

/** Being ready later is not worse: that is what a readiness probe is for. */
function measuredVerdict(
  { before, measure, difference }: ComparisonState,
  after: ComparedRun,
): Judgment['verdict'] {
  if (difference === 'checking') return 'running';
  // If every request fails, their number says only how fast they do.
  const isCount = measure === 'restarts' || (measure === 'failedRequests' && hasServed(after));
  if (!isCount || difference === 'none') return trendOf(severityOf(before), severityOf(after));
  const trend = trendOf(Number(before.value), Number(after.value));
  return difference === 'clear' || trend === 'same' ? trend : 'unclear';
}

/** Judges an edit by its problems or, if it changes none, by the measure of all seeds. */
export function judgeEdit(
  state: ComparisonState,
  edit: Parameters<typeof problemChanges>[2],
): Judgment {
  const { before, after } = state;
  if (before.error ?? after?.error) return { verdict: 'failed', tone: 'bad' };
  if (!before.problems || !after?.problems) return { verdict: 'running', tone: 'neutral' };
  const problems = problemChanges(before.problems, after.problems, edit);
  const { gone, added, remaining, untested } = problems;
  const harms = added.length > 0 || (hasServed(before) && !hasServed(after));
  const helps = gone.length > 0 || (hasServed(after) && !hasServed(before));
  if (harms && helps) return { verdict: 'mixed', tone: 'warning', problems };
  const verdict = harms ? 'worse' : helps ? 'better' : measuredVerdict(state, after);
  if (verdict === 'worse') return { verdict, tone: 'bad', problems };
  if (verdict !== 'better') return { verdict, tone: 'neutral', problems };
  const isClean = remaining.length + untested.length + severityOf(after) === 0;
  return { verdict, tone: isClean ? 'good' : 'warning', problems };
}
