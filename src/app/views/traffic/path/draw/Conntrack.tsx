import { useTranslation } from 'react-i18next';
import type { Drawing, Moment } from '../drawing.ts';
import { LANE } from '../geometry.ts';
import { textWidth } from '../textWidth.ts';
import type { Drawn } from './marks.tsx';
import { At, Label } from './marks.tsx';

/** Returns the moment at which a packet first takes the lane of tracked connections. */
export function laneUsedAt(d: Drawing, part: number): Moment {
  if (d.bypasses) return d.moment('track', 0.5);
  const returns = d.request !== undefined && d.request.first.end !== 'rejected';
  return returns && d.moment(d.indexOf('reply') < 0 ? 'fail' : 'reply', part);
}

/** The connection's entry in the kernel's table. */
export function Conntrack({ d }: Drawn) {
  const { t } = useTranslation('path');
  const first = d.request?.first;
  const isRewritten = first !== undefined && first.sent.to !== first.translated.to;
  const entry = isRewritten ? `${first.sent.to} → ${first.translated.to}` : t('unchanged');
  const width = Math.min(356, Math.max(308, textWidth(entry, 18, true) + 24));
  const x = 858 - width;
  // A packet that its first node drops leaves no entry there.
  const isLocalDrop = first?.end === 'ingress' && d.cardOf(first)?.local === true;
  const isKept = first?.end !== 'egress' && !isLocalDrop;
  const written = d.setting.service.by === 'Headless' ? d.moment('track', 0.5) : d.bypasses;
  return (
    <At when={laneUsedAt(d, 0.3)}>
      {(used) => (
        <g data-part="conntrack">
          <rect
            className={`entry ${used ? 'lit' : ''}`}
            x={x}
            y={LANE - 28}
            width={width}
            height={56}
            rx={8}
          />
          <Label at={[x + 12, LANE - 12]} look={used ? 'bold data' : 'bold soft'}>
            {d.setting.mode === 'ipvs' ? t('table') : 'conntrack'}
          </Label>
          <At when={isKept && (written || d.moment('dnat', 0.45))}>
            {(known) => (
              <Label
                at={[x + 12, LANE + 13]}
                look={known ? `${isRewritten ? 'code' : ''} ${used ? 'heavy' : 'soft'}` : 'faint'}
                max={width - 22}
              >
                {known ? entry : t('noEntry')}
              </Label>
            )}
          </At>
        </g>
      )}
    </At>
  );
}
