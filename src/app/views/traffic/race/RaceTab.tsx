import { useLink } from '../../../base/link/linkStore.ts';
import { shownKept, useTraffic } from '../view/trafficStore.ts';
import { faultsOf } from './faults.ts';
import { Race } from './Race.tsx';
import { Send } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { can } from '../../../base/stores/permissions.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { openPanel } from '../../../base/stores/panelPlaces.ts';
import { useServices } from '../services/useServices.ts';
import { useCaption } from '../useCaption.ts';
import { RaceDetails } from './RaceDetails.tsx';
import { useBackEnd } from '../../../base/stores/raceStore.ts';
import { useVerdict } from './useVerdict.ts';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import { useRace } from './useRace.ts';
import { LiveSlider } from '../services/LiveSlider.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

function compareUnderLoad(): void {
  openPanel('traffic');
  if (!readCluster().load) void handedIn().sendRequests();
}

const TO_LOAD = { text: 'race:next', act: compareUnderLoad } as const;

/** The tab Race, with the verdict as its caption and with the sources. It fills its box. */
export function RaceTab() {
  const { t } = useTranslation('race');
  const target = useTraffic((s) => s.parties?.target);
  const { requests } = useTraffic(shownKept);
  // While a link's steps run, its Pods are only starting.
  const opening = useLink((s) => s.opening);
  const faults = target && !opening ? faultsOf(target, requests) : undefined;
  const [details, setDetails] = useState(false);
  useShownChoice('figures', details);
  const race = useRace(useServices(), useBackEnd(), faults);
  const { count, all, running, start, finish } = race;
  const verdict = useVerdict(all, count.services, running, faults);
  const leadsOn = !running && !faults && can('switchViews');
  useCaption(verdict, start, leadsOn ? TO_LOAD : undefined);
  const drive = (
    <>
      <LiveSlider onMove={finish} />
      <Controls>
        <Button look="primary" size="large" icon={Send} data-id="button/race" onClick={start}>
          {t('go')}
        </Button>
      </Controls>
    </>
  );
  return (
    <Race {...{ race, drive }}>
      <Controls>
        <details onToggle={(e) => setDetails(e.currentTarget.open)}>
          <summary className="heading">{t('details')}</summary>
          {details && <RaceDetails services={count.services} />}
        </details>
      </Controls>
    </Race>
  );
}
