import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { UP } from '../geometry.ts';
import type { Drawn } from './marks.tsx';
import { Label, Sign } from './marks.tsx';

/** kube-proxy beside the path. Its dots run down to the rules once when `syncedAt` changes. */
export function RuleWriter({ d, syncedAt }: Drawn & { syncedAt: number }) {
  const [firstSync] = useState(syncedAt);
  const { t } = useTranslation('path');
  const { mode, proxyRuns } = d.setting;
  if (mode === 'userspace') return null;
  const writes = syncedAt !== firstSync;
  const tip = mode === 'ipvs' ? 266 : 280;
  return (
    <g data-part="writer">
      <rect className="machine" x={404} y={54} width={164} height={60} rx={8} />
      <Sign name={proxyRuns ? 'c-up' : 'c-down'} at={[422, 73]} />
      <Label at={[435, 73]} look="bold soft">
        kube-proxy
      </Label>
      <Label at={[417, 98]} look={proxyRuns ? 'faint' : 'bold bad'}>
        {t(proxyRuns ? 'offPath' : 'down')}
      </Label>
      <g
        key={syncedAt}
        className={`path-writes ${writes ? 'runs' : ''} ${proxyRuns ? '' : 'unused'}`}
      >
        <path className="dots" d={`M${UP},120V${tip - 4}`} />
        <path d={`M${UP - 7},${tip - 8}l7,8 7,-8`} />
        <Label at={[UP + 14, 138]} look="bold">
          {t('writes')}
        </Label>
      </g>
    </g>
  );
}
