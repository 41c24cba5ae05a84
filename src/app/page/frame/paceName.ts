import type { Translate } from '../../base/kit/translate.ts';
import type { Pace } from '../../../protocol/Pace.ts';
import { PACES } from '../../base/link/readSettings.ts';

/** The paces that have a name, and are offered first. */
export const MAIN_PACES: readonly Pace[] = ['story', 1, 10, 'max'];

/** The paces that are known by their factor. */
export const OTHER_PACES = PACES.filter((pace) => !MAIN_PACES.includes(pace));

/** Returns a name such as `Real time`, or a factor such as `×100`; `t` has the frame's texts. */
export function paceName(pace: Pace, t: Translate<'frame'>): string {
  if (pace === 1) return t('realTime');
  if (pace === 10) return t('fast');
  return typeof pace === 'number' ? `×${pace}` : t(pace);
}
