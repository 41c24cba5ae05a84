import { equalJson } from '../../../../../engine/go/json/jsonValue.ts';
import type { ComparisonState } from '../../../../../course/lessons/experiment/ExperimentRun.ts';
import type { Worded } from '../../../../../protocol/problems.ts';
import type { TextKeys } from '../../../../base/kit/translate.ts';
import { translate } from '../../../../base/kit/translate.ts';
import type { Judgment } from './judgeEdit.ts';

const say = (key: TextKeys['compareEdit'], values = {}): string =>
  translate(key, { ...values, ns: 'compareEdit' });

interface Setting {
  readonly isImmutable: boolean;
  /** The label of the action to suggest if this one shows no difference. */
  readonly otherAction: string | undefined;
  readonly worded: (text: Worded) => string;
}

/** Returns the caption of a comparison: what differs, and what to do next. */
export function conclusionOf(
  { before, after, difference, measure }: ComparisonState,
  { verdict, tone, problems }: Judgment,
  { isImmutable, otherAction, worded }: Setting,
): string {
  if (verdict === 'failed') return say('caption.failed');
  const [earlier, later] = [before, after].map((run) => run?.time?.explanation);
  if (!problems || !earlier || !later) return say('caption.running');
  const leadOf = ({ caption }: typeof later): string => worded(caption).split('**')[1]!;
  const apply = say(isImmutable ? 'caption.recreate' : 'caption.apply');
  const advice = otherAction
    ? say('caption.tryAction', { action: otherAction })
    : say('caption.tryEdit');
  const counts = (['gone', 'added', 'remaining'] as const)
    .filter((fate) => problems[fate].length > 0)
    .map((fate) => say(`count.${fate}`, { count: problems[fate].length }))
    .join(' ');
  if (problems.added.length > 0)
    return `**${counts}** ${say(verdict === 'mixed' ? 'caption.uncovered' : 'caption.fixFirst')}`;
  if (problems.gone.length > 0) {
    const failure = later.outcome.tone === 'bad' && problems.remaining.length === 0;
    return `**${counts}** ${failure ? say('caption.still', { lead: leadOf(later) }) : apply}`;
  }
  if (verdict === 'better' && tone === 'good')
    return `${say('caption.ended', { lead: leadOf(earlier) })} ${apply}`;
  if (verdict === 'better' || verdict === 'worse') return worded(later.caption);
  if (counts) return `**${counts}** ${say('caption.tryEdit')}`;
  if (verdict === 'unclear') return `${say('caption.unclear')} ${advice}`;
  const looksSame =
    equalJson(before.outcome, after?.outcome) && equalJson(earlier.ranking, later.ranking);
  if (verdict === 'running' && !looksSame) return worded(later.caption);
  const isTiming = difference === 'clear' && measure === 'timeUntilReady';
  return `${say(isTiming ? 'caption.timing' : 'caption.same')} ${advice}`;
}
