import { useTranslation } from 'react-i18next';
import { isLowerBound } from '../../../../engine/network/latency/responseTime.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { MODE_LOOKS } from '../../../base/kit/modeLooks.ts';
import { ModeMark } from '../../../base/kit/ModeMark.tsx';
import type { Faults } from './faults.ts';
import { Mechanism } from './Mechanism.tsx';
import { Remarks } from './Remarks.tsx';
import type { Runner } from './runners.ts';

/** The causes of a response's time, in the order of a bar's parts. */
const PARTS = ['network', 'proxy', 'rules'] as const;

/** A bar that is longer than the axis breaks off at this share of it. */
const BREAK_AT = 1.04;

/** A part that is shorter than this share of the axis has its label beside it. */
const LABEL_ROOM = 0.4;

interface Props {
  readonly runner: Runner;
  readonly axisUs: number;
  /** More Services are assumed than the cluster has. */
  readonly grown: boolean;
  readonly faults: Faults | undefined;
  readonly isChosen: boolean;
}

function Bar({ runner, axisUs, grown }: Omit<Props, 'faults' | 'isChosen'>) {
  const { t } = useTranslation('race');
  const { total, proxy, rules } = runner;
  const isThin = proxy > 0;
  const beside = !isThin && rules < LABEL_ROOM * axisUs;
  const label = (part: (typeof PARTS)[number]): string => {
    const us = runner[part].toFixed(0);
    if (isThin) return t(`thin.${part}`, { us });
    return part === 'rules' && !beside ? t('slower', { us }) : '';
  };
  const shownUs = Math.min(total, BREAK_AT * axisUs);
  // The break shortens the longest part, so that the others keep their labels.
  const broken = shownUs < total && PARTS.reduce((a, b) => (runner[b] > runner[a] ? b : a));
  return (
    <>
      <div className="race-bar" style={{ width: `${(100 * shownUs) / axisUs}%` }}>
        {PARTS.filter((part) => runner[part] >= 1).map((part) => (
          <i
            key={part}
            className={part === broken ? `${part} broken` : part}
            style={{ width: `${(100 * runner[part]) / shownUs}%` }}
          >
            <span>{label(part)}</span>
          </i>
        ))}
      </div>
      {beside && rules >= 1 && <b className="race-gain">+{rules.toFixed(0)} µs</b>}
      {runner.compared === 0 && <Remarks runner={runner} grown={grown} />}
    </>
  );
}

/** Renders one mode: its name, its mechanism, its bar and its time. */
export function RaceRow({ faults, isChosen, ...bar }: Props) {
  const { t } = useTranslation('race');
  const { mode, basis, total, proxy, compared } = bar.runner;
  const shownUs = Math.min(total, BREAK_AT * bar.axisUs);
  const fault = faults?.byMode[mode];
  const isBound = !fault && isLowerBound(mode);
  return (
    <div
      className={`race-row ${proxy > 0 ? 'relays' : ''} ${isBound ? 'bound' : ''}`}
      style={{ '--mode': MODE_LOOKS[mode].colour }}
      data-id={`race/${mode}`}
      data-us={fault ? undefined : shownUs}
      data-chosen={isChosen || undefined}
      aria-hidden="true"
    >
      <p className="race-name flex-row">
        <ModeMark mode={mode} />
        {mode}
      </p>
      <Mechanism {...{ mode, compared, proxy }} />
      <div className="race-track">
        {fault ? (
          <b className={`race-failure flex-row ${fault}`}>
            {t(`fault.${fault}`, { service: faults.service, policy: faults.policy })}
          </b>
        ) : (
          <Bar {...bar} />
        )}
      </div>
      {fault && fault !== 'untried' ? (
        <p className="race-time race-failure flex-row">
          <Mark name="m-lost" size={22} /> {t(fault === 'dropped' ? fault : 'failed')}
        </p>
      ) : (
        <p className="race-time">
          <span>
            {isBound && '≥ '}
            <b data-count />
            <b>{fault ? '?' : total.toFixed(0)}</b> µs
          </span>
          {isBound && (
            <small title={t(basis === 'assumed' ? 'fact.assumed' : 'fact.hook')}>
              {t(basis === 'assumed' ? 'basis.assumed' : 'bound')}
            </small>
          )}
        </p>
      )}
    </div>
  );
}
