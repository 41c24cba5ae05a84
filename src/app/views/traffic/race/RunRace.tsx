import { useEffect, useEffectEvent, useRef } from 'react';
import { IsCopied } from '../../../base/stores/motion.ts';
import { useFit } from '../../../base/draw/useFit.ts';
import { RaceRow } from './RaceRow.tsx';
import { ResultTable } from './ResultTable.tsx';
import { axisEnd, runners } from './runners.ts';
import { useRaceClock } from './useRaceClock.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import type { SettingFacts } from '../readSetting.ts';
import { useBackEnd } from '../../../base/stores/raceStore.ts';
import './raceRow.css';
import '../runTraffic.css';

/** The size that the rows need, em. In a narrow box, each takes several lines. */
const ROWS = { width: 60, height: 10.2, smallestText: 1, scaleMax: 20 };
const NARROW_ROWS = { width: 24, height: 20, smallestText: 1, scaleMax: 14 };

function Rows({
  facts: { setting, count },
  box,
  plays = 0,
  onPlayEnd,
}: DrawingProps<SettingFacts>) {
  const root = useRef<HTMLDivElement>(null);
  const backEnd = useBackEnd();
  const all = runners(count.services, backEnd);
  const axisUs = axisEnd(backEnd);
  const { running } = useRaceClock(root, axisUs);
  const end = useEffectEvent(() => onPlayEnd?.());
  useEffect(() => {
    if (plays > 0 && !running) end();
  }, [plays, running]);
  const { scale } = useFit(box, [ROWS, NARROW_ROWS]);
  return (
    <div style={{ fontSize: Math.floor(scale) }} ref={root} className="run-race" data-id="race">
      {all.map((runner) => (
        <div key={runner.mode} data-chosen={runner.mode === setting.mode || undefined}>
          <RaceRow {...{ runner, axisUs }} grown={false} faults={undefined} />
        </div>
      ))}
      <ResultTable all={all} faults={undefined} />
    </div>
  );
}

/** All modes on the same axis in every run, with the cluster's own marked. The action starts the race. */
export function RunRace(props: DrawingProps<SettingFacts>) {
  return (
    <IsCopied value={!props.plays}>
      <Rows key={props.plays} {...props} />
    </IsCopied>
  );
}
