import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ProxyMode } from '../../../../engine/api/ProxyMode.ts';
import { isKernelMode } from '../../../../engine/api/ProxyMode.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import type { Runner } from './runners.ts';
import { rungsFor } from './runners.ts';

const RUNG_GAP = 7;

/** Up to this number, the rules that were read are called a few. */
const FEW_RULES = 25;

function Ladder({ rungs }: { rungs: number }) {
  const end = 8 + rungs * RUNG_GAP;
  return (
    <svg className="race-ladder" viewBox="0 0 264 46">
      {Array.from({ length: rungs }, (_, i) => (
        <rect key={i} x={8 + i * RUNG_GAP} y={1} width={4.5} height={44} rx={2} />
      ))}
      <path className="race-way" d={`M2 23H${end}`} />
      <path className="race-head" d={`M${end + 16} 23l-18 -11v22z`} />
    </svg>
  );
}

function Lookup({ children }: { children: ReactNode }) {
  return (
    <svg className="race-lookup" viewBox="0 0 104 52">
      <path className="race-way" d="M2 34Q10 -6 40 10" />
      <path className="race-head" d="M0 0L-18 -11V11z" transform="translate(54 19) rotate(34)" />
      {children}
    </svg>
  );
}

const PICTURES: Readonly<Record<ProxyMode, (compared: number) => ReactNode>> = {
  userspace: () => null,
  iptables: (compared) => <Ladder rungs={rungsFor(compared)} />,
  ipvs: () => (
    <Lookup>
      <g transform="translate(78 26) rotate(-30)">
        <circle className="race-dial" r={23} />
        <circle r={6} />
        <path d="M0 -3H9V-7L19 0 9 7V3H0z" />
      </g>
    </Lookup>
  ),
  nftables: () => (
    <Lookup>
      <rect x={56} y={4} width={46} height={44} rx={8} />
      <path
        className="race-keyhole"
        d="M75 26a5.5 5.5 0 1 0 -11 0a5.5 5.5 0 1 0 11 0h18v6m-6 -6v6"
      />
    </Lookup>
  ),
};

/** Shows how a mode finds the Service: by a list that grows, or by one lookup. */
export function Mechanism({ mode, compared }: Pick<Runner, 'mode' | 'compared'>) {
  const { t } = useTranslation('race');
  const work = isKernelMode(mode) && compared > FEW_RULES ? 'manyRules' : mode;
  return (
    <p className="race-work flex-wrap">
      {PICTURES[mode](compared)}
      <span>{t(`work.${work}`, { shown: formatNumber(compared) })}</span>
    </p>
  );
}
