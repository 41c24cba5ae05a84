import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import { DATAPLANES } from '../../../../engine/api/Dataplane.ts';
import type { ResponseTime } from '../../../../engine/network/latency/responseTime.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { ModeMark } from '../../../base/kit/ModeMark.tsx';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { offeredModes } from '../../../base/stores/proxyModes.ts';
import { hopUs } from '../path/requestTime.ts';
import { timeText } from '../timeText.ts';
import { boundOf } from './boundOf.ts';
import type { Unrated } from './keptTimes.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import './modeToggle.css';

/** A request that NetworkPolicies have dropped, which is no fault of the mode. */
interface Dropped {
  readonly policy: string;
}

/** The time that each mode's button keeps. A mode without one was not tried yet. */
export type ModeTimes = Readonly<
  Partial<Record<Dataplane, ResponseTime | Dropped | 'failed' | 'underway' | Unrated>>
>;

/** The end of the bars' fixed scale, µs. */
const SCALE_US = 600;

const PARTS = ['network', 'proxy', 'rules'] as const;

interface ButtonProps {
  /** The name of its radio group. */
  readonly group: string;
  readonly mode: Dataplane;
  readonly time: ModeTimes[Dataplane];
  readonly checked: boolean;
  readonly offered: boolean;
  readonly onChoose: (mode: Dataplane) => void;
}

/** One mode, with its time if it was tried. */
export function ModeButton({ group, mode, time: kept, checked, offered, onChoose }: ButtonProps) {
  const { t } = useTranslation('trafficView');
  const id = useId();
  const isDropped = typeof kept === 'object' && 'policy' in kept;
  const time = isDropped ? 'failed' : kept;
  const failure = isDropped ? t('time.dropped', { policy: kept.policy }) : t('time.failed');
  const [us, unit] = typeof time === 'object' ? timeText(time.total) : [undefined, 'µs'];
  const bound = us === undefined ? undefined : boundOf(mode);
  const said = us ? `${us} ${unit}${bound ? `, ${t(bound)}` : ''}` : undefined;
  const isUnrated = typeof time === 'string' && time !== 'failed' && time !== 'underway';
  const future = mode === 'ipvs' || mode === 'nftables' ? ` ${t(`future.${mode}`)}` : '';
  const about = `${t(`frame:mode.${mode}`)}${future}${bound ? `\n${t(`${bound}.why`)}` : ''}`;
  return (
    <label
      className={`surface mode-button${checked ? ' on' : ''}${bound ? ' bound' : ''}`}
      data-id={`mode/${mode}`}
      title={isDropped ? failure : offered ? about : t('mode.tooLarge')}
    >
      {/* A click on the chosen mode counts too, since it may not have been tried yet. */}
      <Controls>
        <input
          type="radio"
          className="covering-input"
          name={group}
          aria-label={mode}
          aria-describedby={id}
          checked={checked}
          readOnly
          disabled={!offered}
          onClick={() => onChoose(mode)}
        />
      </Controls>
      <span id={id} hidden>
        {said ?? (isDropped ? failure : t(`time.${typeof time === 'string' ? time : 'untried'}`))}
      </span>
      <ModeMark mode={mode} size={20} />
      <b>{mode}</b>
      <span className={kept ? 'mode-us' : 'mode-us untried'} aria-hidden>
        {time === 'failed' ? (
          <Mark name="m-lost" size={22} />
        ) : (
          <>
            <b>{us ?? (isUnrated ? '–' : '?')}</b> {!isUnrated && unit}
          </>
        )}
      </span>
      <span className="mode-bar" aria-hidden>
        {typeof time === 'object' &&
          PARTS.map((part) => (
            <i key={part} className={part} style={{ width: `${(100 * time[part]) / SCALE_US}%` }} />
          ))}
        {bound && <span>{t(bound)}</span>}
        {time === 'failed' && <span className="failed cut">{failure}</span>}
        {(time === 'underway' || isUnrated) && <span>{t(`time.${time}`)}</span>}
        {!time && offered && (
          <Controls>
            <span>{t('time.choose')}</span>
          </Controls>
        )}
      </span>
    </label>
  );
}

interface Props {
  readonly current: string | undefined;
  readonly times: ModeTimes;
  /** Says what the times are, beside the heading. */
  readonly note: string;
  /** The times are those of a later packet. */
  readonly later?: boolean;
  readonly onChoose: (mode: Dataplane) => void;
}

/** The choice of the mode. Each button keeps a response time, with a bar of its parts. */
export function ModeToggle({ current, times, note, later = false, onChoose }: Props) {
  const { t } = useTranslation('trafficView');
  const offered = useCluster(() => offeredModes().join()).split(',');
  return (
    <div className="mode-toggle flex-column fills" style={{ '--modes': DATAPLANES.length }}>
      <p className="mode-what">
        <b>{t('time')}</b> {note}
      </p>
      <div className="mode-buttons" role="radiogroup" aria-label={t('mode')}>
        {DATAPLANES.map((mode) => (
          <ModeButton
            key={mode}
            group="traffic-mode"
            {...{ mode, onChoose }}
            time={times[mode]}
            checked={mode === current}
            offered={offered.includes(mode)}
          />
        ))}
      </div>
      <p className="mode-key" aria-hidden>
        {PARTS.map((part) => (
          <span key={part}>
            <i className={part} /> {t(`part.${part}`)}
          </span>
        ))}
      </p>
      <p className="mode-apart">{t('time.apart', { us: formatNumber(hopUs(later)) })}</p>
    </div>
  );
}
