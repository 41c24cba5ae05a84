import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import { ChangeMark } from '../../../base/draw/ChangeMark.tsx';
import { shortName } from '../../../base/kit/shortName.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import type { MapMarks } from './mapMarks.ts';
import './mapRules.css';

const VALUE_MAX = 24;
/** In the size of the text: a field's punctuation, gap and paddings, and the count of further fields. */
const WIDTH = { besideField: 6.5, more: 5 };

/** Returns the number of lines that the changed fields need in a width, which is in the size of their text. */
export function changeLines({ fields, moreFields }: MapMarks, room: number): number {
  const widths = fields.map(({ object, name, before, after }) => {
    const values = [before, after].map((value) => shortName(value || 'none', VALUE_MAX));
    return textWidth([object, name, ...values].join(''), 1, 'mono') + WIDTH.besideField;
  });
  if (moreFields > 0) widths.push(WIDTH.more);
  let [lines, used] = [0, Infinity];
  for (const width of widths)
    [lines, used] = used + width > room ? [lines + 1, width] : [lines, used + width];
  return lines;
}

/** The line above the map, for the changed fields that it does not draw. */
export function ChangedFields({ marks, style }: { marks: MapMarks; style?: CSSProperties }) {
  const { t } = useTranslation('ruleMarks');
  const { fields, moreFields } = marks;
  if (fields.length === 0) return null;
  return (
    <p className="map-changes" data-id="map/changes" style={style}>
      {fields.map(({ object, path, name, before = '', after = '' }) => (
        <span key={`${object} ${path}`}>
          <code className="cut">
            {object} · {name}:
          </code>
          <ChangeMark was={shortName(before, VALUE_MAX)} now={shortName(after, VALUE_MAX)} />
        </span>
      ))}
      {moreFields > 0 && <span>{t('more', { count: moreFields })}</span>}
    </p>
  );
}
