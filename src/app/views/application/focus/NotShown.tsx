import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import './focus.css';

/** At most so many are named, unless only one more is left. */
const NAMES_MAX = 4;
const TITLE_NAMES_MAX = 40;

interface Props {
  readonly names: readonly string[];
  /** Details of the drawn objects are left out too. */
  readonly lacksDetails?: boolean | undefined;
  /** The font size that it inherits, px. */
  readonly size: number;
}

/** Says what a drawing leaves out. It counts the names that have no room in its line. */
export function NotShown({ names, lacksDetails, size }: Props) {
  const { t } = useTranslation('diagram');
  const [element, setElement] = useState<HTMLElement | null>(null);
  const width = useSize(element).width || Infinity;
  const noteWith = (count: number): string => {
    const parts = names.slice(0, count);
    if (count < names.length) parts.push(`+${names.length - count}`);
    if (lacksDetails) parts.push(t('notShown.details'));
    return parts.length > 0 ? t('notShown', { names: parts.join(', ') }) : '';
  };
  let count = names.length > NAMES_MAX + 1 ? NAMES_MAX : names.length;
  while (count > 0 && textWidth(noteWith(count), size, 'sans') > width) count--;
  return (
    <span
      className="not-shown cut"
      title={noteWith(Math.min(names.length, TITLE_NAMES_MAX))}
      ref={setElement}
    >
      {noteWith(count)}
    </span>
  );
}
