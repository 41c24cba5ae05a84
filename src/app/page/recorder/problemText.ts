import type { Problem } from '../../../course/lessons/readDocument.ts';
import { translate } from '../../base/kit/translate.ts';

/** Says why a change would make the recorded lecture's file invalid. */
export function problemText({ code, detail }: Problem): string {
  if (code === 'tooLarge' || code === 'count') return translate('recording:problem.size');
  if (code === 'points') return translate('recording:problem.points', { detail });
  if (code === 'empty') return translate('recording:problem.empty');
  if (code === 'chapterVariable') return translate('recording:problem.variable', { detail });
  return translate('recording:problem.other', { detail: `${code} ${detail}` });
}
