import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import { contactAt, DIAL_RADIUS, HUB, MIDDLE } from '../geometry.ts';
import type { Card } from '../layout.ts';
import { numberOf } from '../layout.ts';
import { eligibleCount } from '../steps.ts';
import { textWidth } from '../textWidth.ts';
import type { Drawn } from './marks.tsx';
import { At, Chevron, Label } from './marks.tsx';
import { Titles } from './Titles.tsx';

/** Ticks that are closer together than these cannot be seen apart. */
const TICKS_MAX = 120;

/** The pointer's angle before the first pick. */
const REST_DEGREES = -60;

function degreesOf(card: Card | undefined): number {
  if (card?.exit === undefined) return REST_DEGREES;
  return Math.round((Math.asin((card.exit - MIDDLE) / DIAL_RADIUS) * 180) / Math.PI);
}

function titleOf(scheduler: string): string {
  if (/^w?rr$/.test(scheduler)) return 'by.turn';
  return scheduler.endsWith('h') ? 'by.hash' : 'by.load';
}

/** The dial's face, which lies below the packet's trail. */
export function DialFace({ d, hasMenu }: Drawn & { hasMenu: boolean }) {
  const { t } = useTranslation('path');
  const { scheduler, own } = d.setting;
  const [x, y] = HUB;
  const ticks = Math.min(eligibleCount(d.setting), TICKS_MAX);
  const circle = { cx: x, cy: y };
  return (
    <g className={own < 0 ? 'unused' : undefined}>
      <circle className="dial" {...circle} r={DIAL_RADIUS} />
      {ticks > 3 && (
        <circle
          className="ticks"
          {...circle}
          r={DIAL_RADIUS - 9}
          pathLength={ticks}
          strokeDasharray={`${ticks / 260} ${1 - ticks / 260}`}
        />
      )}
      <Label at={[x - 14, 324]} look="centre bold soft">
        {t('scheduler')}
      </Label>
      <Label at={[x - 8, 434]} look="centre heavy" size={28}>
        {scheduler}
      </Label>
      {hasMenu && <Chevron at={[x + 4 + textWidth(scheduler, 28) / 2, 437]} />}
      <Label at={[x - 4, 463]} look="centre soft" max={136}>
        {t(`scheduler.${scheduler}`, { defaultValue: '' })}
      </Label>
    </g>
  );
}

/** ipvs: a virtual server whose scheduler points at one of the real servers. */
export function Dial({ d }: Drawn) {
  const { t } = useTranslation('path');
  const [x, y] = HUB;
  const turning = d.timing('pick', 0, 0.4);
  const hasTurned = d.picked !== undefined && (d.bypasses || d.moment('pick') !== false);
  const style = {
    ...turning,
    '--from': `${degreesOf(d.previous)}deg`,
    rotate: `${degreesOf(hasTurned ? d.picked : d.previous)}deg`,
  } as CSSProperties;
  return (
    <>
      <Titles d={d} x={272} find="server" pick={titleOf(d.setting.scheduler)} />
      <Label at={[296, 400]} look="end heavy hue" size={20}>
        {t('lookup')}
      </Label>
      {d.exits.map((card) => {
        const at = contactAt(card.exit);
        return (
          <At key={card.y} when={card === d.picked && d.moment('pick', 0.4)}>
            {(hit) => (
              <g className={`path-contact ${hit ? 'hit' : ''}`} data-part="contact">
                <circle cx={at[0]} cy={at[1]} r={18} />
                <Label at={at} look="centre heavy" size={20} max={30}>
                  {numberOf(card)}
                </Label>
              </g>
            )}
          </At>
        );
      })}
      <g transform={`translate(${x} ${y})`}>
        <path
          className={`path-pointer ${turning ? 'turns' : ''}`}
          style={style}
          d="M0,-13L66,-7V-16L94,0 66,16V7L0,13z"
        />
        <circle className="hub" r={16} />
      </g>
    </>
  );
}
