import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { Button } from '../../../base/kit/Button.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { setServices, setTrafficTab } from '../../../base/stores/trafficTab.ts';
import { memoByValue } from '../path/memoByValue.ts';
import { requestTime, settingTime } from '../path/requestTime.ts';
import { SERVICES_MAX } from '../services/serviceCount.ts';
import { ServiceSlider } from '../services/ServiceSlider.tsx';
import { useServices } from '../services/useServices.ts';
import { chooseMode } from './actions.ts';
import { adds, hasOwnPods } from './cases.ts';
import { ModeToggle } from './ModeToggle.tsx';
import { passFocus } from './passFocus.ts';
import { shownKept, useTraffic } from './trafficStore.ts';
import { useUnderway } from './useUnderway.ts';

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
  const underway = useUnderway();
  const times = Object.entries(requests).map(([mode, r]) => {
    const result = r.ok ? requestTime(r, services, later) : 'failed';
    return [mode, r.id === underway ? 'underway' : result] as const;
  });
  return (
    <SteadyToggle
      current={current}
      times={Object.fromEntries(times)}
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

function assumeMany(): void {
  setServices(SERVICES_MAX);
  passFocus('slider/services');
}

/** Says why the kernel's modes have the same time, while they do. */
function EqualNote() {
  const { t } = useTranslation('trafficView');
  const { services } = useServices();
  const isEqual = useTraffic(
    ({ setting, later, parties }) =>
      setting !== undefined &&
      !later &&
      parties?.target?.case === '' &&
      settingTime({ ...setting, mode: 'iptables' }, services).rules < 0.5,
  );
  if (!isEqual) return null;
  return (
    <p className="traffic-note side-text mode-equal" data-id="mode/equal">
      {t('time.equal')}{' '}
      <Button look="link" onClick={assumeMany}>
        {t('time.differ', { services: formatNumber(SERVICES_MAX) })}
      </Button>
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
  return (
    <div className="path-side flex-column">
      <div className="path-services">
        <ServiceSlider />
      </div>
      <KeptTimes />
      <EqualNote />
      <CaseNote />
      <Button look="link" data-id="button/race-all" onClick={showRace}>
        {t('race')}
      </Button>
    </div>
  );
}
