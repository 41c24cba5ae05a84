import { useTranslation } from 'react-i18next';
import type { LoadPeriod } from '../../../../protocol/load.ts';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { LoadChart } from './LoadChart.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import type { SettingFacts } from '../readSetting.ts';
import '../runTraffic.css';

/** The periods of a load that have requests, and the cluster's number of Services. */
export interface LoadFacts extends Omit<SettingFacts, 'count'> {
  readonly periods: readonly LoadPeriod[];
  readonly services: number;
}

/** The chart of response times. Two runs have the same scale. */
export function RunLoad({ facts, other, box, size }: DrawingProps<LoadFacts>) {
  const { t } = useTranslation('runScene');
  if (facts.periods.length === 0) return <p className="run-scene-absent">{t('nothing')}</p>;
  return (
    <PictureFrame box={box} layouts={fluidLayouts(size, 'list')}>
      <div className="run-scene run-scene-stage" data-resting="">
        <LoadChart {...facts} compared={other?.periods} runs={false} />
      </div>
    </PictureFrame>
  );
}
