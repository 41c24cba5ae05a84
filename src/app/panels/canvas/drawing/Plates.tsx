import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { namePlates } from '../../../base/graph/labels.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import { MapButton } from './MapButton.tsx';

/** Renders the names of the three lines. */
export const Plates = memo(function Plates({
  layout,
  hasRaft,
}: {
  layout: Layout;
  hasRaft: boolean;
}) {
  const { t } = useTranslation('canvas');
  const plates = Object.entries(namePlates(layout)).filter(([line]) =>
    layout.apiOnly ? line === 'api' : line !== 'raft' || hasRaft,
  );
  const names: Readonly<Record<string, string>> = {
    raft: 'Raft',
    api: 'API',
    data: t('podNetwork'),
  };
  return (
    <div className="plates">
      {plates.map(([line, box]) => (
        <span
          key={line}
          className={`plate ${line}`}
          style={rectStyle(box)}
          data-id={`part/${line}`}
        >
          <MapButton data-part={line}>{names[line]}</MapButton>
        </span>
      ))}
    </div>
  );
});
