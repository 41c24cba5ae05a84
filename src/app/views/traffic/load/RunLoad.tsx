import { useTranslation } from 'react-i18next';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { LoadChart } from './LoadChart.tsx';
import { LoadTable } from './LoadTable.tsx';
import { type FooterFacts, LoadFooter } from './LoadFooter.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';
import { LoadResults } from '../../../panels/load/LoadResults.tsx';
import type { LoadFields } from './traits.ts';
import '../runTraffic.css';

/** The load on a Service, and the cluster's number of Services. */
export interface LoadFacts extends FooterFacts {
  readonly services: number;
}

/** The chart of response times, or its figures. Two runs have the same scale. */
export function RunLoad({
  picture,
  facts,
  other,
  isAlone,
  place,
}: DrawingProps<LoadFacts, LoadFields>) {
  const { t } = useTranslation('runScene');
  const { course, services } = facts;
  const { periods, load } = course;
  const hasChart = periods.some(({ points }) => points.length > 0);
  if (!hasChart && !load) return <Unpictured sentence={t('nothing')} />;
  const hasFigures = picture.choices?.figures === true;
  return (
    <PictureFrame box={place.box} layouts={fluidLayouts(place, 'list')}>
      <div className="run-load flex-column">
        {!hasChart && load && <LoadResults load={load} />}
        {hasChart && hasFigures && (
          <div className="traffic-figures">
            <LoadTable periods={periods} />
            {load && <LoadResults load={load} />}
          </div>
        )}
        {hasChart && !hasFigures && (
          <>
            <LoadChart {...{ periods, services }} compared={other?.course.periods} runs={false} />
            {isAlone && <LoadFooter {...facts} />}
          </>
        )}
      </div>
    </PictureFrame>
  );
}
