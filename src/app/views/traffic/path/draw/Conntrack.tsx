import { useTranslation } from 'react-i18next';
import { middleOf } from '../../../../base/kit/geometry.ts';
import { Box, Text } from '../../../../base/draw/shapes.tsx';
import { When } from './marks.tsx';
import type { Drawing, Moment } from '../drawing.ts';
import { conntrackBox } from '../places.ts';
import { ipOf, mechanismOf } from '../steps.ts';
import type { Drawn } from './marks.tsx';

const IDLE = { fill: 'panel', tone: 'line-2', width: 1.5 };

/** Returns the moment at which a packet takes the lane of tracked connections. */
function laneUsedAt(d: Drawing, part: number): Moment {
  if (d.bypasses) return d.moment('track', 0.5);
  const returns = !d.rests && d.request?.first.end !== 'rejected';
  return returns && d.moment(d.indexOf('reply') < 0 ? 'fail' : 'reply', part);
}

function Entry({ d, used }: Drawn & { used: boolean }) {
  const { t } = useTranslation('path');
  const box = conntrackBox(d);
  const first = d.request?.first;
  const isRewritten = first !== undefined && first.sent.to !== first.translated.to;
  // After the hook, the entry has the client's address where it otherwise has the Service's.
  const from = first && (d.hooks ? ipOf(first.sent.from) : first.sent.to);
  const entry = isRewritten ? `${from} → ${first.translated.to}` : t('unchanged');
  // A packet that its first node drops leaves no entry there.
  const isLocalDrop = first?.end === 'ingress' && d.cardOf(first)?.local === true;
  const isKept = first?.end !== 'egress' && !isLocalDrop;
  const written = d.setting.service.by === 'Headless' ? d.moment('track', 0.5) : d.bypasses;
  // After the hook, the first packet exists only in the next step.
  const dnat = d.indexOf('dnat');
  const tracked = d.hooks && dnat >= 0 ? d.moment(dnat + 1, 0.1) : d.moment(dnat, 0.45);
  return (
    <When when={isKept && (written || tracked)}>
      {(known) => (
        <Text
          at={[middleOf(box)[0], box.y + box.h * 0.73]}
          align="middle"
          font={known && isRewritten ? 'mono' : 'sans'}
          heavy={used}
          tone={known ? 'ink-1' : 'ink-3'}
          size={d.plan.type.note}
          max={box.w - 14}
          whole
        >
          {known ? entry : t('noEntry')}
        </Text>
      )}
    </When>
  );
}

/** The kernel's table of connections. In the kernel's modes it shows the connection's entry. */
export function Conntrack({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { relays, hasVirtualServers } = d.traits;
  const box = conntrackBox(d);
  const isPodToPod = d.hooks && d.plan.large && d.setting.client.at === 'pod';
  const isTc = mechanismOf(d.setting) === 'tc';
  const name = hasVirtualServers ? 'table' : isTc ? 'table.tc' : isPodToPod && 'podToPod';
  return (
    <When when={laneUsedAt(d, relays ? 0.7 : 0.3)}>
      {(used) => (
        <g data-part="conntrack">
          <Box rect={box} round={8} {...(used ? { className: 'lit' } : IDLE)} />
          <Text
            at={[middleOf(box)[0], box.y + 16]}
            align="middle"
            tone={used ? 'data' : 'ink-2'}
            size={d.plan.type.text}
          >
            {name ? t(name) : 'conntrack'}
          </Text>
          {!relays && d.plan.large && <Entry d={d} used={used} />}
        </g>
      )}
    </When>
  );
}
