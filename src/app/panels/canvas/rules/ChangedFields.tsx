import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import { ChangeMark } from '../../../base/draw/ChangeMark.tsx';
import { shortName } from '../../../base/kit/shortName.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import type { MapMarks } from './mapMarks.ts';
import './mapRules.css';

const VALUE_MAX = 24;
/** The width of a field's punctuation, gaps and paddings, and that of the count of further fields, in the size of the text. */
const BESIDE_TEXT = { field: 6.5, more: 4 };

/** Returns the width of the changed fields in one line, in the size of their text. */
export function changesWidth({ fields, moreFields }: MapMarks): number {
  const widths = fields.map(({ object, name, before, after }) => {
    const values = [before, after].map((value) => shortName(value || 'none', VALUE_MAX));
    return textWidth([object, name, ...values].join(''), 1, 'mono') + BESIDE_TEXT.field;
  });
  return widths.reduce((sum, width) => sum + width, moreFields > 0 ? BESIDE_TEXT.more : 0);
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
