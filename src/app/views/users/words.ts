import type { UsersAnswer, UsersMark } from '../../../protocol/users.ts';
import { duration } from '../../base/kit/clock.ts';
import type { MarkName } from '../../base/kit/marks.ts';
import { shortName } from '../../base/kit/shortName.ts';
import type { Translate } from '../../base/kit/translate.ts';
import { computedKey } from '../../base/kit/translate.ts';

type T = Translate<'users'>;

const NAME_MAX = 20;

/** Formats a time in whole seconds, and from two minutes on in minutes and seconds. */
export function timeText(us: number, t: T): string {
  const all = Math.max(1, Math.round(us / 1e6));
  const [minutes, seconds] = all < 120 && all !== 60 ? [0, all] : [Math.floor(all / 60), all % 60];
  return [minutes && t('minutes', { n: minutes }), seconds && t('seconds', { n: seconds })]
    .filter(Boolean)
    .join(' ');
}

const paramsOf = ({ name, count = 0 }: UsersMark) => ({
  name: shortName(name, NAME_MAX),
  n: count,
});

/** Returns the words on a mark. */
export function markText(mark: UsersMark, t: T): string {
  return mark.kind === 'fault' && mark.name === ''
    ? t('mark.puzzle')
    : t(`mark.${mark.kind}`, paramsOf(mark));
}

/** Returns the same words with the name that they leave out. */
export function markTitle(mark: UsersMark, t: T): string {
  const text = markText(mark, t);
  const isNamed = text.includes(paramsOf(mark).name) || mark.kind.startsWith('plane');
  return isNamed ? text : `${text} (${mark.name})`;
}

function untilText(cause: UsersMark, t: T): string {
  const { kind, name, isOwn, count = 0 } = cause;
  const variant =
    name === '' && !isOwn ? '.several' : kind === 'endpoints' && count >= 0 ? '.gain' : '';
  return t(computedKey(`users:until.${kind}${variant}`), { ...paramsOf(cause), defaultValue: '' });
}

/** A headline, and the line that completes it. */
export interface HeadlineWords {
  readonly tone: 'ok' | 'wait' | 'fail' | 'none';
  readonly mark?: MarkName;
  readonly main: string;
  readonly rest: string;
}

/** Words the headline of an answer, or of a strip that has had no request yet. */
export function headlineWords(users: UsersAnswer | undefined, t: T): HeadlineWords {
  if (!users) return { tone: 'none', main: t('is.idle'), rest: t('idle') };
  const { headline, address, pod, isRunning, medianUs } = users;
  const where = pod === '' ? address : t('fromPod', { address, pod: pod.split('/').at(-1) });
  if (headline.is === 'slower') {
    const rest = t('slowerThan', { now: duration(medianUs), first: duration(headline.firstUs) });
    return {
      tone: 'wait',
      mark: 'notready',
      main: t('is.slower', { times: headline.times }),
      rest,
    };
  }
  if (!('percent' in headline)) {
    if (headline.is === 'waiting')
      return { tone: 'none', main: t(isRunning ? 'is.waiting' : 'is.idle'), rest: where };
    return {
      tone: 'ok',
      mark: 'ready',
      main: t(isRunning ? 'is.good' : 'is.wasGood'),
      rest: where,
    };
  }
  const { is, percent, us, cause } = headline;
  const time = timeText(us, t);
  const rest = is === 'failing' ? t('soFar', { time }) : (cause && untilText(cause, t)) || where;
  return { tone: 'fail', mark: 'error', main: t(`is.${is}`, { percent, time }), rest };
}
