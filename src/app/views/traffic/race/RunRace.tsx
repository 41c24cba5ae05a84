import { useEffect, useEffectEvent, useState } from 'react';
import { byDataplane } from '../../../../engine/api/Dataplane.ts';
import { type FramedLayout, PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { Card } from '../../../base/kit/Card.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { IsCopied } from '../../../base/draw/IsCopied.ts';
import type { SettingFacts } from '../readSetting.ts';
import type { Faults } from './faults.ts';
import { Race } from './Race.tsx';
import type { RaceFields } from './traits.ts';
import { useRace } from './useRace.ts';
import { ServiceCountText, ServiceSlider } from '../services/ServiceSlider.tsx';
import { DEFAULT_BACK_END } from '../../../base/stores/defaultBackEnd.ts';
import '../runTraffic.css';

/** The whole race adapts to any box by itself. */
const WHOLE: readonly FramedLayout[] = [
  { width: 0, height: 0, smallestText: 20, scaleMax: 1, labelsGrow: true, fills: 'list' },
];

/** The sizes of the rows alone. In a narrow box, each takes several lines. */
const ROWS: readonly FramedLayout[] = [
  { width: 840, height: 178, smallestText: 14, scaleMax: 20 / 14, fills: 'box' },
  { width: 336, height: 290, smallestText: 14, scaleMax: 1, fills: 'box' },
];

/** A question withholds the times until its answer. */
const UNTRIED: Faults = { service: '', policy: '', byMode: byDataplane(() => 'untried' as const) };

/** A Service's setting, and whether the cluster's Services are all built in. */
export type RaceFacts = SettingFacts & { readonly isBuiltIn: boolean };

type Props = DrawingProps<RaceFacts, RaceFields>;

/** The slider can be moved during a lecture. */
function WholeRace({ picture: { backend = DEFAULT_BACK_END }, facts, isBefore }: Props) {
  const [services, setServices] = useState<number>();
  const count = { ...facts.count, ...(services && { services }) };
  const race = useRace(count, backend, isBefore ? UNTRIED : undefined);
  const choose = (chosen: number): void => {
    race.finish();
    setServices(chosen);
  };
  const drive = (
    <>
      <ServiceCountText count={count} isBuiltIn={facts.isBuiltIn} />
      <ServiceSlider count={count} onChoose={choose} />
    </>
  );
  return <Race {...{ race, drive }} />;
}

function Rows({ picture: { backend = DEFAULT_BACK_END }, facts, plays, onPlayEnd }: Props) {
  const race = useRace(facts.count, backend, undefined);
  const end = useEffectEvent(() => plays && onPlayEnd?.());
  useEffect(() => {
    if (!race.running) end();
  }, [race.running]);
  return <Race race={race} mode={facts.setting?.mode} />;
}

/** The race with a number of Services. A run has only the rows, and its action starts them. */
export function RunRace(props: Props) {
  const { picture, isAlone, isBefore, place, plays = 0 } = props;
  return (
    <PictureFrame box={place.box} layouts={isAlone ? WHOLE : ROWS}>
      {isAlone ? (
        <Card className="slide-card grow slide-race">
          <WholeRace key={`${picture.services} ${isBefore}`} {...props} />
        </Card>
      ) : (
        <IsCopied value={plays === 0}>
          <Rows key={plays} {...props} />
        </IsCopied>
      )}
    </PictureFrame>
  );
}
