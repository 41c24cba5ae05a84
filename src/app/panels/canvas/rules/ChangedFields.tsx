import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import { ChangeMark } from '../../../base/draw/ChangeMark.tsx';
import { shortName } from '../../../base/kit/shortName.ts';
import type { MapMarks } from './mapMarks.ts';
import './mapRules.css';

const VALUE_MAX = 24;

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
