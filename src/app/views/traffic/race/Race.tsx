import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { type Dataplane, DATAPLANES } from '../../../../engine/api/Dataplane.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { MODE_LOOKS } from '../../../base/kit/modeLooks.ts';
import { RaceRow } from './RaceRow.tsx';
import { ResultTable } from './ResultTable.tsx';
import type { useRace } from './useRace.ts';
import './race.css';
import './raceRow.css';

const ROWS = {
  '--modes': DATAPLANES.length,
  '--mode-rows': DATAPLANES.map((mode) => `${MODE_LOOKS[mode].raceHeight}fr`).join(' '),
};

interface Props {
  readonly race: ReturnType<typeof useRace>;
  /** The number of Services and its controls. Without them, it has only the rows. */
  readonly drive?: ReactNode;
  /** The mode that is marked. */
  readonly mode?: Dataplane | undefined;
  readonly children?: ReactNode;
}

/** The race of the modes. */
export function Race({ race, drive, mode, children }: Props) {
  const { t } = useTranslation('race');
  const { root, count, faults, all, axisUs, ownUs } = race;
  const { services, own } = count;
  return (
    <div
      ref={root}
      className={drive ? 'surface race fills' : 'race run-race'}
      data-id="race"
      data-failing={faults?.service}
    >
      <div className="race-board" style={{ ...ROWS, '--own': ownUs / axisUs }}>
        {drive && <div className="race-drive">{drive}</div>}
        {all.map((runner) => (
          <RaceRow
            key={runner.mode}
            grown={!!drive && services > own}
            isChosen={runner.mode === mode}
            {...{ runner, axisUs, faults }}
          />
        ))}
        {drive && (
          <div className="race-scale" aria-hidden="true">
            <p className="race-axis">
              <span>0</span>
              <b>{t('own', { count: own, shown: formatNumber(own), us: ownUs.toFixed(0) })}</b>
              <span>{axisUs} µs</span>
            </p>
            <small>{t('quantity')}</small>
          </div>
        )}
        <ResultTable all={all} faults={faults} />
      </div>
      {children}
    </div>
  );
}
