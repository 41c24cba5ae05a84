import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { proxyMark } from '../../../base/kit/proxyMark.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import type { Ends } from './CourseDrawing.tsx';
import { CourseDrawing } from './CourseDrawing.tsx';
import type { Runner } from './runners.ts';
import { AXIS_US } from './runners.ts';

/** The causes of a response's time, in the order of a bar's parts. */
export const PARTS = ['network', 'proxy', 'rules'] as const;

const IN_KERNEL = ['dnat', 'arrive', 'conntrack'];
const HOPS: Readonly<Record<Runner['mode'], readonly string[]>> = {
  userspace: ['call', 'redirect', 'accept', 'turn', 'dial', 'copy'],
  iptables: ['call', 'list', 'dice', ...IN_KERNEL],
  ipvs: ['call', 'hash', 'scheduler', ...IN_KERNEL],
  nftables: ['call', 'map', 'number', ...IN_KERNEL],
};

/** Above this, the number of compared rules is rounded and shown. */
const FEW_RULES = 25;

const onAxis = (us: number) => ({ width: `${(100 * us) / AXIS_US}%` });

function Bar({ runner }: { runner: Runner }) {
  const { t } = useTranslation('race');
  return (
    <div className="race-track" aria-hidden="true">
      <div className="race-bar" style={onAxis(runner.total)}>
        {PARTS.filter((part) => runner[part] >= 1).map((part) => (
          <i key={part} className={`race-part ${part}`} style={{ flexGrow: runner[part] }}>
            <span>{t(`part.${part}`)}</span>
          </i>
        ))}
      </div>
      {runner.withNft !== undefined && (
        <>
          <i className="race-nft" style={onAxis(runner.withNft - runner.total)} />
          <span>
            <RichText text={t('nft', { us: runner.withNft.toFixed(0) })} />
          </span>
        </>
      )}
    </div>
  );
}

interface Props extends Ends {
  readonly runner: Runner;
  readonly services: number;
}

/** Renders one mode: its name, its drawing, its bar and its time. In a narrow box it opens its hops. */
export function RaceRow({ runner, services, ...ends }: Props) {
  const { t } = useTranslation('race');
  const [open, setOpen] = useState(false);
  const { mode, basis, total, compared } = runner;
  const work = mode === 'iptables' && compared > FEW_RULES ? 'manyRules' : mode;
  return (
    <div className={`race-row ${mode} ${basis}`} data-id={`race/${mode}`} data-us={total}>
      <p className="race-name" aria-hidden="true">
        <b>
          <Mark name={proxyMark(mode)} size={22} />
          {mode}
        </b>
        <span>{t(`work.${work}`, { shown: formatNumber(compared) })}</span>
      </p>
      <button
        type="button"
        className="race-open"
        aria-label={t('hops', { mode })}
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        <ChevronDown size={18} aria-hidden="true" />
      </button>
      <CourseDrawing mode={mode} services={services} {...ends} />
      <Bar runner={runner} />
      <p className="race-time" aria-hidden="true">
        <span>
          <b data-count />
          <b>{total.toFixed(0)}</b> µs
        </span>
        <small>{t(`basis.${basis}`)}</small>
      </p>
      {open && (
        <ol className="race-hops" aria-label={t('hops', { mode })}>
          {HOPS[mode].map((hop) => (
            <li key={hop}>
              <RichText text={t(`hop.${hop}`)} />
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
