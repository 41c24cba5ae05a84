import { ArrowLeft, Send } from 'lucide-react';
import type { MouseEvent } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClusterProxyMode } from '../../../../engine/api/ClusterCommand.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { proxyMark } from '../../../base/kit/proxyMark.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { offeredModes } from '../../../base/stores/proxyModes.ts';
import { setTrafficTab } from '../../../base/stores/trafficTab.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { SLOTS } from '../path/tally.ts';
import { chooseCase, chooseMode, send, sendDozen } from './actions.ts';
import { adds, CASES, hasOwnPods } from './cases.ts';
import { passFocus } from './passFocus.ts';
import { missingOf, useTraffic } from './trafficStore.ts';

/** In the order of their history. */
const MODES: readonly ClusterProxyMode[] = ['userspace', 'iptables', 'ipvs', 'nftables'];

function ModeChoice() {
  const { t } = useTranslation('trafficView');
  const current = useTraffic((s) => s.nextMode ?? s.setting?.mode);
  const offered = useCluster(() => offeredModes().join()).split(',');
  return (
    <div className="seg traffic-modes" role="radiogroup" aria-label={t('mode')}>
      {MODES.map((mode) => (
        <label
          key={mode}
          className={mode === current ? 'on' : undefined}
          data-id={`mode/${mode}`}
          title={offered.includes(mode) ? t(`frame:mode.${mode}`) : t('mode.tooLarge')}
        >
          <input
            type="radio"
            name="traffic-mode"
            checked={mode === current}
            disabled={!offered.includes(mode)}
            onChange={() => chooseMode(mode)}
          />
          <Mark name={proxyMark(mode)} size={20} />
          {mode}
        </label>
      ))}
    </div>
  );
}

function CaseChoice({ disabled }: { disabled: boolean }) {
  const { t } = useTranslation('trafficView');
  const target = useTraffic((s) => s.parties?.target);
  const open = target && adds(target.case) ? target.case : undefined;
  const current = useTraffic((s) => s.nextCase ?? open ?? (s.later ? 'again' : 'new'));
  return (
    <>
      <p className="traffic-note" data-id="case/note">
        {open && t(hasOwnPods(open) ? 'case.note.pods' : 'case.note', { name: target?.name })}
      </p>
      <select
        className="btn"
        aria-label={t('case')}
        data-id="select/case"
        value={current}
        disabled={disabled}
        onChange={(e) => chooseCase(CASES[e.currentTarget.selectedIndex]!)}
      >
        {CASES.map((id) => (
          <option key={id} value={id}>
            {t(`case.${id}`)}
          </option>
        ))}
      </select>
    </>
  );
}

/** A clicked button must not take the focus in a presentation: the clicker would press it again. */
function keepFocus(e: MouseEvent): void {
  if (useView.getState().presenting && (e.target as Element).closest('button')) e.preventDefault();
}

function showRace(racing: boolean): void {
  setTrafficTab(racing ? 'race' : 'path');
  passFocus(racing ? 'button/back-to-path' : 'button/race-all');
}

/** The controls above the path. `short` leaves out those that need the picture. */
export function Toolbar({ short = false }: { short?: boolean }) {
  const { t } = useTranslation('trafficView');
  const disabled = useTraffic((s) => !s.parties || missingOf(s.parties) !== undefined);
  return (
    <div className="traffic-tools" onMouseDownCapture={keepFocus}>
      <ModeChoice />
      {!short && <CaseChoice disabled={disabled} />}
      <button
        type="button"
        className="btn primary"
        data-id="button/send"
        disabled={disabled}
        onClick={() => void send()}
      >
        <Send size={16} strokeWidth={1.75} aria-hidden /> {t('send')}
      </button>
      <button
        type="button"
        className="btn"
        data-id="button/send-dozen"
        title={t('sendDozen', { count: SLOTS })}
        disabled={disabled}
        onClick={() => void sendDozen()}
      >
        × {SLOTS}
      </button>
      {!short && (
        <button
          type="button"
          className="btn"
          data-id="button/race-all"
          onClick={() => showRace(true)}
        >
          {t('race')}
        </button>
      )}
    </div>
  );
}

/** The row above the race. Its button is where `Race all four` was. */
export function RaceBar() {
  const { t } = useTranslation('trafficView');
  return (
    <div className="traffic-tools" onMouseDownCapture={keepFocus}>
      <h2>{t('race:name')}</h2>
      <button
        type="button"
        className="btn"
        data-id="button/back-to-path"
        onClick={() => showRace(false)}
      >
        <ArrowLeft size={16} strokeWidth={1.75} aria-hidden /> {t('back')}
      </button>
    </div>
  );
}
