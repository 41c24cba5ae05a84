import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Drawn } from './marks.tsx';
import { Label, Sign } from './marks.tsx';

/** kube-proxy beside the path. Its dots run down to the rules once when `syncedAt` changes. */
export function RuleWriter({ d, syncedAt }: Drawn & { syncedAt: number }) {
  const [firstSync] = useState(syncedAt);
  const { t } = useTranslation('path');
  const { proxyRuns } = d.setting;
  if (d.traits.relays) return null;
  const { writer, writes, type, large, upright, border } = d.plan;
  const [x, tip] = writes;
  const line = (nth: number): number => writer.y + writer.height * (0.31 + 0.41 * nth);
  const below = upright ? 41 : 16;
  const runs = syncedAt !== firstSync;
  return (
    <g data-part="writer">
      <rect className="machine" {...writer} rx={8} />
      <Sign name={proxyRuns ? 'c-up' : 'c-down'} at={[writer.x + 16, line(0)]} size={type.name} />
      <Label at={[writer.x + 28, line(0)]} look="bold soft" size={type.name}>
        kube-proxy
      </Label>
      <Label at={[writer.x + 12, line(1)]} look={proxyRuns ? 'faint' : 'bold bad'} size={type.text}>
        {t(proxyRuns ? 'offPath' : 'down')}
      </Label>
      <g
        key={syncedAt}
        className={`path-writes ${runs ? 'runs' : ''} ${proxyRuns ? '' : 'unused'}`}
      >
        <path className="dots" d={`M${x},${writer.y + writer.height + 6}V${tip - 4}`} />
        <path d={`M${x - 6},${tip - 7}l6,7 6,-7`} />
        <Label
          at={[x + 10, large ? border - 26 : border + below]}
          look="bold"
          size={large ? 16 : 13}
        >
          {t('writes')}
        </Label>
      </g>
    </g>
  );
}
