import { Box, Line, Text } from '../../../../base/draw/shapes.tsx';
import { rectAt } from '../../../../base/kit/geometry.ts';
import { When } from './marks.tsx';
import type { Drawing, Moment } from '../drawing.ts';
import type { Card } from '../layout.ts';
import { cardBox } from '../places.ts';
import type { Slot, Tally } from '../tally.ts';
import { servedBy, SLOTS } from '../tally.ts';
import type { Drawn } from './marks.tsx';

const SLOT_STEP = 9;

/** Returns the moment at which the request is counted. */
function countedAt(d: Drawing): Moment {
  if (d.quick) return true;
  if (d.indexOf('track') >= 0 && d.setting.service.by !== 'Headless') return true;
  const last = d.steps.findLastIndex((s) => s.kind === 'arrive' || s.kind === 'miss');
  const failsLater = d.steps[last]?.kind === 'arrive' && !d.request?.ok;
  return d.moment(failsLater ? d.steps.length - 1 : last);
}

/** A card's count, and the twelve newest requests: a bar for each that it served, a cross for each it failed. */
export function Counter({ d, card }: Drawn & { card: Card }) {
  const own = new Set(card.members.map((i) => d.setting.backends[i]!.address));
  const box = cardBox(d, card);
  const [left, y] = [box.x + 15, box.y + box.h - 16];
  const { slots } = d.after;
  const newest = slots.find((s) => s.id === d.request?.id);
  const fails = (slot: Slot): boolean => slot.failed.some((address) => own.has(address));
  const mark = (slot: Slot) => {
    const x = left + SLOT_STEP * slots.indexOf(slot);
    const bar = { rect: rectAt(x, y - 8, 7, 16), fill: slot === newest ? 'data' : 'ink-2' };
    if (own.has(slot.served)) return <Box key={slot.id} className="slot" {...bar} round={2} />;
    const cross = `M${x + 0.5},${y - 3}l6,6m0,-6l-6,6`;
    if (!fails(slot)) return null;
    return <Line key={slot.id} className="slot-failed" path={cross} tone="fail" width={2.2} />;
  };
  const count = (tally: Tally, tone?: string) => (
    <Text at={[box.x + box.w - 9, y - 6]} align="end" tone={tone} size={28} max={38} whole>
      {servedBy(tally, [...own])}
    </Text>
  );
  const served = newest !== undefined && own.has(newest.served);
  return (
    <>
      <path className="slot-empty" d={`M${left + 3.5},${y}h${SLOT_STEP * (SLOTS - 1) + 1}`} />
      {slots.filter((s) => s !== newest).map(mark)}
      {newest && (served || fails(newest)) ? (
        <When key={newest.id} when={countedAt(d)}>
          {(done) => (
            <>
              {done && mark(newest)}
              {count(done ? d.after : d.before, done && served ? 'data' : undefined)}
            </>
          )}
        </When>
      ) : (
        count(d.after)
      )}
    </>
  );
}
