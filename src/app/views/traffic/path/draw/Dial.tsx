import { useTranslation } from 'react-i18next';
import type { TextKeys } from '../../../../base/kit/translate.ts';
import { Disc, Note, Text } from '../../../../base/draw/shapes.tsx';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { When } from './marks.tsx';
import type { Card } from '../layout.ts';
import { contactAt } from '../places.ts';
import { eligibleCount } from '../steps.ts';
import type { Drawn } from './marks.tsx';
import { Chevron } from './marks.tsx';
import { FindTitle, PickTitle } from './titles.tsx';

/** Ticks that are closer together than these cannot be seen apart. */
const TICKS_MAX = 120;

/** The length of the pointer's shape. */
const POINTER = 94;

function titleOf(scheduler: string): TextKeys['path'] {
  if (/^w?rr$/.test(scheduler)) return 'by.turn';
  return scheduler.endsWith('h') ? 'by.hash' : 'by.load';
}

/** The dial's face, which lies below the packet's trail. */
export function DialFace({ d, hasMenu }: Drawn & { hasMenu: boolean }) {
  const { t } = useTranslation('path');
  const { scheduler, own } = d.setting;
  const { dial, large, upright, type } = d.plan;
  const [x, y] = dial.hub;
  const ticks = Math.min(eligibleCount(d.setting), TICKS_MAX);

  const below = large ? 68 : upright ? -38 : 38;
  return (
    <g className={own < 0 || d.bypasses ? 'unused' : undefined}>
      <Disc at={dial.hub} radius={dial.radius} fill="pale" tone="mode" width={6} />
      {ticks > 3 && (
        <circle
          className="ticks"
          cx={x}
          cy={y}
          r={dial.radius - 8}
          pathLength={ticks}
          strokeDasharray={`${ticks / 260} ${1 - ticks / 260}`}
        />
      )}
      {large && (
        <Text at={[x - 8, y + 42]} align="middle" size={28}>
          {scheduler}
        </Text>
      )}
      {hasMenu && <Chevron at={[x + 4 + textWidth(scheduler, 28) / 2, y + 45]} />}
      <Note
        at={[upright ? x : x - 6, y + below]}
        align="middle"
        size={type.text}
        max={dial.radius + 14}
        whole
      >
        {t(`scheduler.${scheduler}`, { defaultValue: '' })}
      </Note>
    </g>
  );
}

/** ipvs: a virtual server whose scheduler points at one of the real servers. */
export function Dial({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { dial, large, lookup, type } = d.plan;
  // Before the first pick, the pointer is half a step before the first contact.
  const degreesOf = (card: Card | undefined): number =>
    dial.degrees[card?.slot ?? -1] ?? 1.4 * dial.degrees[0] - 0.4 * dial.degrees[1];
  const turning = d.timing('pick', 0, 0.4);
  const hasTurned = d.picked !== undefined && (d.bypasses || d.moment('pick') !== false);
  const style = {
    ...turning,
    '--from': `${degreesOf(d.previous)}deg`,
    rotate: `${degreesOf(hasTurned ? d.picked : d.previous)}deg`,
  };
  const scale = ((dial.radius - dial.contact - 2) / POINTER).toFixed(2);
  return (
    <>
      {large && <FindTitle d={d}>{t('server')}</FindTitle>}
      <PickTitle d={d} mode="ipvs" how={titleOf(d.setting.scheduler)} />
      <Text at={lookup} tone="mode" size={type.title}>
        {t('lookup')}
      </Text>
      {d.exits.map((card) => {
        const at = contactAt(d, card.slot);
        return (
          <When key={card.place} when={card === d.picked && d.moment('pick', 0.4)}>
            {(hit) => (
              <g className={`path-contact ${hit ? 'hit' : ''}`} data-part="contact">
                <circle cx={at[0]} cy={at[1]} r={dial.contact} />
                <Text at={at} align="middle" size={type.name} max={2 * dial.contact - 6} whole>
                  {card.number}
                </Text>
              </g>
            )}
          </When>
        );
      })}
      <g transform={`translate(${dial.hub.join(' ')}) scale(${scale})`}>
        <path
          className={`path-pointer ${turning ? 'turns' : ''}`}
          style={style}
          d={`M0,-13L66,-7V-16L${POINTER},0 66,16V7L0,13z`}
        />
        <Disc at={[0, 0]} radius={16} fill="panel" tone="mode" width={16} />
      </g>
    </>
  );
}
