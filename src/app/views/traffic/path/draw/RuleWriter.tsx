import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Box, Sign, Text } from '../../../../base/draw/shapes.tsx';
import type { Drawn } from './marks.tsx';

/** kube-proxy or the agent, beside the path. Its dots run down to the rules once when `syncedAt` changes. */
export function RuleWriter({ d, syncedAt }: Drawn & { syncedAt: number }) {
  const [firstSync] = useState(syncedAt);
  const { t } = useTranslation('path');
  const { proxyRuns, mode } = d.setting;
  if (d.traits.relays) return null;
  const { writer, writes, type, large, upright, border } = d.plan;
  const [x, tip] = writes;
  const line = (nth: number): number => writer.y + writer.h * (0.31 + 0.41 * nth);
  // In the upright picture, the label stays below the way of a response.
  const below = upright ? (mode === 'ebpf' ? 74 : 62) : 33;
  const runs = syncedAt !== firstSync;
  return (
    <g data-part="writer">
      <Box rect={writer} round={8} fill="panel" tone="line-3" width={1.5} />
      <Sign name={proxyRuns ? 'c-up' : 'c-down'} at={[writer.x + 16, line(0)]} size={type.name} />
      <Text at={[writer.x + 19 + type.name / 2, line(0)]} tone="ink-2" size={type.name}>
        {mode === 'ebpf' ? 'ebpf-agent' : 'kube-proxy'}
      </Text>
      <Text
        at={[writer.x + 12, line(1)]}
        {...(proxyRuns ? { font: 'sans', tone: 'ink-3' } : { tone: 'fail' })}
        size={type.text}
      >
        {t(proxyRuns ? 'offPath' : 'down')}
      </Text>
      <g
        key={syncedAt}
        className={`path-writes ${runs ? 'runs' : ''} ${proxyRuns ? '' : 'unused'}`}
      >
        <path className="dots" d={`M${x},${writer.y + writer.h + 6}V${tip - 4}`} />
        <path d={`M${x - 6},${tip - 7}l6,7 6,-7`} />
        <Text
          at={[x + 10, large ? border - 26 : border + below]}

          size={large ? type.text : 13}
        >
          {t(mode === 'ebpf' ? 'writes.maps' : 'writes')}
        </Text>
      </g>
    </g>
  );
}
