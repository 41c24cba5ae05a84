import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import { Box, Disc, Line } from '../../../base/draw/shapes.tsx';
import { rectAt } from '../../../base/kit/geometry.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import type { Runner } from './runners.ts';
import { rungsFor } from './runners.ts';

const RUNG = { round: 2, fill: 'wait-fill', tone: 'mode', width: 1 };
const RUNG_GAP = 7;

/** Up to this number, the rules that were read are called a few. */
const FEW_RULES = 25;

function Ladder({ rungs }: { rungs: number }) {
  const end = 8 + rungs * RUNG_GAP;
  return (
    <svg className="race-ladder" viewBox="0 0 264 46">
      {Array.from({ length: rungs }, (_, i) => (
        <Box key={i} rect={rectAt(8 + i * RUNG_GAP, 1, 4.5, 44)} {...RUNG} />
      ))}
      <Line path={`M2 23H${end}`} tone="data" width={5} />
      <Line path={`M${end + 16} 23l-18 -11v22z`} fill="data" />
    </svg>
  );
}

function Lookup({ children }: { children: ReactNode }) {
  return (
    <svg className="race-lookup" viewBox="0 0 104 52">
      <Line path="M2 34Q10 -6 40 10" tone="data" width={5} />
      <Line path="M54 19l-8.8 -19.2l-12.3 18.2z" fill="data" />
      {children}
    </svg>
  );
}

const PICTURES: Readonly<Record<Dataplane, (compared: number) => ReactNode>> = {
  userspace: () => null,
  iptables: (compared) => <Ladder rungs={rungsFor(compared)} />,
  ipvs: () => (
    <Lookup>
      <g transform="translate(78 26) rotate(-30)">
        <Disc at={[0, 0]} radius={23} fill="mode 14" tone="mode" width={4} />
        <circle r={6} />
        <path d="M0 -3H9V-7L19 0 9 7V3H0z" />
      </g>
    </Lookup>
  ),
  nftables: () => (
    <Lookup>
      <rect x={56} y={4} width={46} height={44} rx={8} />
      <Line
        path="M75 26a5.5 5.5 0 1 0 -11 0a5.5 5.5 0 1 0 11 0h18v6m-6 -6v6"
        tone="on-fill"
        width={2.5}
      />
    </Lookup>
  ),
  // Both maps are read inside the Pod, and only then does a packet leave it.
  ebpf: () => (
    <svg className="race-lookup" viewBox="0 0 104 52">
      <Box rect={rectAt(2, 4, 72, 44)} round={10} fill="mode 14" tone="mode" width={2.5} />
      {[10, 41].map((x) => (
        <g key={x}>
          <rect x={x} y={12} width={25} height={28} rx={4} />
          <Line path={`M${x + 6} 20h13m-13 6h13m-13 6h13`} tone="on-fill" width={2} />
        </g>
      ))}
      <Line path="M78 26H88" tone="data" width={5} />
      <Line path="M104 26l-18 -11v22z" fill="data" />
    </svg>
  ),
};

/** Shows how a mode finds the Service: by a list that grows, or by lookups. */
export function Mechanism({ mode, compared, proxy }: Pick<Runner, 'mode' | 'compared' | 'proxy'>) {
  const { t } = useTranslation('race');
  const work = proxy === 0 && compared > FEW_RULES ? 'manyRules' : mode;
  return (
    <p className="race-work flex-wrap">
      {PICTURES[mode](compared)}
      <span>{t(`work.${work}`, { shown: formatNumber(compared) })}</span>
    </p>
  );
}
