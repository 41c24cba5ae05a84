import { isLowerBound } from '../../../../engine/network/latency/responseTime.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import type { Runner } from './runners.ts';

/** Returns what a mode's time rests on, for a table. */
export function basisText({ mode, basis }: Pick<Runner, 'mode' | 'basis'>, t: Translate<'race'>) {
  return t(`basis.${basis}`) + (isLowerBound(mode) ? `, ${t('bound')}` : '');
}
