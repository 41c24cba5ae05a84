import { useState } from 'react';
import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useCan } from '../../../base/stores/permissions.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import type { RequestLeg } from '../../../base/stores/requestLegs.ts';
import { setLeg } from '../../../base/stores/trafficTab.ts';
import { LEG_PICTURES } from '../legs/legPictures.ts';
import { absenceOf, hasPicture } from '../legs/legStates.ts';
import { addMissing, showStart } from './actions.ts';
import { legMenusOf } from './menus.ts';
import { Offer } from './Offer.tsx';
import { passFocus } from '../../../base/stores/passFocus.ts';
import { missingOf, useTraffic } from './trafficStore.ts';
import type { LegControls, LegProps } from '../legs/LegProps.ts';
import { StationSpots } from '../legs/network/StationSpots.tsx';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import { Controls } from '../../../base/draw/Controls.tsx';

function start(): void {
  showStart();
  passFocus('button/send');
}

function BeforeRequest({ leg }: { leg: 'name' | 'network' }) {
  const { t } = useTranslation('legs');
  const { parties, busy } = useTraffic();
  const missing = missingOf(parties);
  // A lesson's task says which request to send.
  const leavesToTask = !useCan('suggestActions');
  if (missing && !leavesToTask) return <Offer missing={missing} leg={leg} />;
  if (!parties || busy > 0) return <Loading />;
  return (
    <div className="leg-notice overlay empty-state">
      <p>
        <b>{t(`invite.${leg}`)}</b>
      </p>
      {leavesToTask ? (
        <p>{t('invite.text')}</p>
      ) : (
        <Controls>
          <Button look="primary" size="large" onClick={start}>
            {t('invite.send')}
          </Button>
        </Controls>
      )}
    </div>
  );
}

interface PictureProps extends Pick<LegProps, 'request' | 'beat'> {
  readonly leg: 'name' | 'network';
  readonly controls: Pick<LegControls, 'client' | 'address' | 'openService'>;
}

function LegPicture({ leg, controls, ...props }: PictureProps) {
  const [station, openStation] = useState('');
  useShownChoice('station', station);
  const { Picture } = LEG_PICTURES[leg];
  return (
    <Picture
      {...props}
      {...{ station, Spots: StationSpots }}
      controls={{ ...controls, openStation }}
    />
  );
}

/** The picture of Name or Network, or the sentence of a leg that the request lacks. */
export function LegBody({ leg, hasLegs }: { leg: RequestLeg; hasLegs: boolean }) {
  const { t } = useTranslation('trafficView');
  const { whole, parties, setting, quick } = useTraffic();
  const beat = useScene((s) => (s.owner === 'path' && !quick ? s.beat : undefined));
  if (!whole) return leg !== 'service' && <BeforeRequest leg={leg} />;
  const menus = legMenusOf(parties, setting, whole, t);
  if (leg !== 'service' && hasPicture(whole, leg)) {
    const openService = hasLegs && whole.path ? () => setLeg('service') : undefined;
    return (
      <LegPicture
        key={leg}
        {...{ leg, beat }}
        request={whole}
        controls={{ ...menus, openService }}
      />
    );
  }
  const missing = missingOf(parties);
  return (
    <div className="leg-notice overlay empty-state" data-id="leg/notice">
      <p>
        <RichText text={t(absenceOf(whole, leg))} />
      </p>
      <Controls>
        {menus.address && (
          <LazyMenu
            name={t('legs:menu.other')}
            dataId="path/address"
            className="btn"
            entries={menus.address}
          >
            {t('legs:menu.other')} <ChevronDown size={16} aria-hidden />
          </LazyMenu>
        )}
        {missing && (
          <Button onClick={() => void addMissing(missing)}>{t(`offer.${missing}.add`)}</Button>
        )}
      </Controls>
    </div>
  );
}
