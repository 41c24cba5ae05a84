import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { MODE_TRAITS, PROXY_MODES } from '../../../../engine/api/ProxyMode.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { setServices, setTrafficTab } from '../../../base/stores/trafficTab.ts';
import { SERVICES_MAX } from '../../../../protocol/servicesMax.ts';
import { memoByValue } from '../path/memoByValue.ts';
import { requestTime, settingTime } from '../path/requestTime.ts';
import { blockingPolicies } from '../path/steps.ts';
import { LiveSlider } from '../services/LiveSlider.tsx';
import { useServices } from '../services/useServices.ts';
import { chooseMode } from './actions.ts';
import { adds, hasOwnPods } from './cases.ts';
import { whyUnrated } from './keptTimes.ts';
import { ModeToggle } from './ModeToggle.tsx';
import { passFocus } from '../../../base/stores/passFocus.ts';
import { shownKept, useTraffic } from './trafficStore.ts';
import { useUnderway } from './useUnderway.ts';
import { Controls } from '../../../base/draw/Controls.tsx';

const SteadyToggle = memoByValue(ModeToggle, ({ current, times, note, later }) => [
  current,
  times,
  note,
  later,
]);

function KeptTimes() {
  const { t } = useTranslation('trafficView');
  const { services } = useServices();
  const current = useTraffic((s) => s.nextMode ?? s.setting?.mode);
  const { requests } = useTraffic(shownKept);
  const later = useTraffic((s) => s.later);
  const unrated = useTraffic((s) => s.whole && whyUnrated(s.whole));
  const underway = useUnderway();
  const times = Object.entries(requests).map(([mode, r]) => {
    const policy = blockingPolicies(r);
    const result = r.ok ? requestTime(r, services, later) : policy ? { policy } : 'failed';
    return [mode, r.id === underway ? 'underway' : result] as const;
  });
  return (
    <SteadyToggle
      current={current}
      times={{ ...Object.fromEntries(times), ...(current && unrated && { [current]: unrated }) }}
      note={t('time.same')}
      later={later}
      onChoose={chooseMode}
    />
  );
}

function CaseNote() {
  const { t } = useTranslation('trafficView');
  const [id = '', name] = useTraffic(
    useShallow(({ parties }) => [parties?.target?.case, parties?.target?.name]),
  );
  if (!adds(id)) return null;
  return (
    <p className="traffic-note side-text" data-id="case/note">
      {t(hasOwnPods(id) ? 'case.note.pods' : 'case.note', { name })}
    </p>
  );
}

/** Says why the kernel's modes have the same time once all of them show it, and leads to a size at which they differ and back. */
function EqualNote() {
  const { t } = useTranslation('trafficView');
  const { services, own } = useServices();
  const setting = useTraffic((s) =>
    !s.later && s.parties?.target?.case === '' ? s.setting : undefined,
  );
  const underway = useUnderway();
  const { requests } = useTraffic(shownKept);
  const hasTimes = PROXY_MODES.every(
    (mode) => MODE_TRAITS[mode].relays || (requests[mode]?.ok && requests[mode].id !== underway),
  );
  if (!setting) return null;
  const isEqual = Math.round(settingTime({ ...setting, mode: 'iptables' }, services).rules) === 0;
  if (!isEqual && services === own) return null;
  const state = isEqual ? 'equal' : 'unequal';
  return (
    <p className="traffic-note mode-equal" data-id="mode/equal">
      {t(isEqual && !hasTimes ? 'time.few' : `time.${state}`)}{' '}
      <Controls>
        <Button look="link" onClick={() => setServices(isEqual ? SERVICES_MAX : undefined)}>
          {t(`time.${state}.link`, { services: formatNumber(SERVICES_MAX) })}
        </Button>
      </Controls>
    </p>
  );
}

function showRace(): void {
  setTrafficTab('race');
  passFocus('button/race');
}

/** The column beside the path: the number of Services, and the modes with their times. */
export function Comparison() {
  const { t } = useTranslation('trafficView');
  const hasCompared = useTraffic((s) => Object.keys(shownKept(s).requests).length > 1);
  return (
    <div className="path-side flex-column">
      <div className="path-services">
        <LiveSlider />
      </div>
      <KeptTimes />
      <div className="mode-notes">
        <EqualNote />
        <CaseNote />
      </div>
      <Controls>
        <Button
          look="link"
          className={hasCompared ? 'is-next' : undefined}
          data-id="button/race-all"
          onClick={showRace}
        >
          {t(hasCompared ? 'race.next' : 'race')}
        </Button>
      </Controls>
    </div>
  );
}
