import type { ComparisonState } from '../../../course/lessons/experiment/ExperimentRun.ts';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { plainText } from '../../../protocol/markup.ts';
import { versionIn } from '../../base/i18n/versionIn.ts';
import type { RunHead } from './RunHead.ts';

/** A run that has reached its end still has its checks to do. */
const RUNNING_MAX = 0.99;

/** Returns the headings of a comparison's runs in a language. `titles` says what sets each apart. */
export function runHeads(
  { before, after, difference }: ComparisonState,
  titles: readonly Pick<RunHead, 'name' | 'setting' | 'isCode'>[],
  language: string,
): readonly RunHead[] {
  const say = (text: Text): string => plainText(versionIn(text, language, 'en').words);
  return (after ? [before, after] : [before]).map(
    ({ status, progress, outcome, range, error }, index) => ({
      ...titles[index]!,
      outcome: outcome && { tone: outcome.tone, text: say(outcome.says) },
      range: range && say({ ...range }),
      isUnclear: difference === 'unclear',
      progress: status === 'running' ? Math.min(progress, RUNNING_MAX) : 1,
      error: error && `${say({ ...error.says })}\n${error.detail}`.trim(),
    }),
  );
}
