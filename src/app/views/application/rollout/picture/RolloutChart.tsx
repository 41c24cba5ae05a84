import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rollout } from '../../../../../protocol/rollout.ts';
import { PictureFrame } from '../../../../base/draw/PictureFrame.tsx';
import { PicturePlace } from '../../../../base/draw/Place.ts';
import { rectAt } from '../../../../base/kit/geometry.ts';
import { countsText } from '../counts.ts';
import { CHART, TYPE, WIDE_FROM } from './layout.ts';
import { LimitsChart } from './LimitsChart.tsx';
import './picture.css';

/** Only the chart of a rollout, fitted to its positioned parent. `leastRows` gives two charts one scale. */
export function RolloutChart({
  rollout,
  leastRows,
}: {
  readonly rollout: Rollout;
  readonly leastRows: number;
}) {
  const { t } = useTranslation('rollout');
  const scaleMax = Math.max(1.1, use(PicturePlace).leastText / TYPE);
  const layout = { width: 0, smallestText: TYPE, scaleMax };
  const layouts = [CHART.least, CHART.low].map(
    (height) => ({ ...layout, height, fills: 'box', labelsGrow: true }) as const,
  );
  return (
    <div className="rollout-picture overlay" data-id="rollout">
      <PictureFrame layouts={layouts}>
        {({ box: { width, height: most } }) => {
          const height = Math.min(most, CHART.most);
          return (
            <svg width={width} height={most} viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
              <LimitsChart
                {...{ rollout, leastRows }}
                rect={rectAt(1, 1, width - 2, height - 2)}
                upright={width < WIDE_FROM}
              />
            </svg>
          );
        }}
      </PictureFrame>
      <ol className="sr" aria-label={t('columns')}>
        {rollout.columns.map((column) => (
          <li key={column.change ? column.revision : 'start'}>{countsText(column, false, t)}</li>
        ))}
      </ol>
    </div>
  );
}
