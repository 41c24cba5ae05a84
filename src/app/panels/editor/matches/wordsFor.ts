import { literals } from '../../../../protocol/markup.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { Mark } from './Mark.ts';

function whereIs({ place }: Mark, own: Mark): string {
  if (!place) return translate('matches:where.cluster');
  if (place.file === own.place?.file) return translate('matches:where.line', { line: place.line });
  return translate('matches:where.file', literals({ file: place.file.name.split('/').at(-1) }));
}

/** Returns the words after a marked line: what its value is, or at the caret what it must match. */
export function wordsFor(mark: Mark): string {
  const { other } = mark;
  const { kind, name, text } = other ?? mark;
  const values = literals({ kind, name, text });
  if (!other) return translate(`matches:is.${mark.is}`, values);
  return translate(`matches:must.${other.is}`, { ...values, where: whereIs(other, mark) });
}
