import { useTranslation } from 'react-i18next';
import type { Drawing, Moment } from '../drawing.ts';
import { middleOf } from '../geometry.ts';
import { conntrackBox } from '../places.ts';
import type { Drawn } from './marks.tsx';
import { At, Label } from './marks.tsx';

/** Returns the moment at which a packet takes the lane of tracked connections. */
function laneUsedAt(d: Drawing, part: number): Moment {
  if (d.bypasses) return d.moment('track', 0.5);
  const returns = !d.rests && d.request?.first.end !== 'rejected';
  return returns && d.moment(d.indexOf('reply') < 0 ? 'fail' : 'reply', part);
}

function Entry({ d, used }: Drawn & { used: boolean }) {
  const { t } = useTranslation('path');
  const { x, y, width } = conntrackBox(d);
  const first = d.request?.first;
  const isRewritten = first !== undefined && first.sent.to !== first.translated.to;
  const entry = isRewritten ? `${first.sent.to} → ${first.translated.to}` : t('unchanged');
  // A packet that its first node drops leaves no entry there.
  const isLocalDrop = first?.end === 'ingress' && d.cardOf(first)?.local === true;
  const isKept = first?.end !== 'egress' && !isLocalDrop;
  const written = d.setting.service.by === 'Headless' ? d.moment('track', 0.5) : d.bypasses;
  return (
    <At when={isKept && (written || d.moment('dnat', 0.45))}>
      {(known) => (
        <Label
          at={[x + width / 2, y + 35]}
          look={`centre ${known ? `${isRewritten ? 'code' : ''} ${used ? 'heavy' : 'soft'}` : 'faint'}`}
          size={14}
          max={width - 14}
        >
          {known ? entry : t('noEntry')}
        </Label>
      )}
    </At>
  );
}

/** The kernel's table of connections. In the kernel's modes it shows the connection's entry. */
export function Conntrack({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { relays, hasVirtualServers } = d.traits;
  const box = conntrackBox(d);
  return (
    <At when={laneUsedAt(d, relays ? 0.7 : 0.3)}>
      {(used) => (
        <g data-part="conntrack">
          <rect className={`entry ${used ? 'lit' : ''}`} {...box} rx={8} />
          <Label
            at={[middleOf(box)[0], box.y + 16]}
            look={`centre bold ${used ? 'data' : 'soft'}`}
            size={16}
          >
            {hasVirtualServers ? t('table') : 'conntrack'}
          </Label>
          {!relays && <Entry d={d} used={used} />}
        </g>
      )}
    </At>
  );
}
