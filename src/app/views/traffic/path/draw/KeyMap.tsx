import { useTranslation } from 'react-i18next';
import type { PathEntry } from '../../../../../protocol/requestPath.ts';
import { fitName } from '../../../../base/draw/fitText.ts';
import type { Rect } from '../../../../base/kit/geometry.ts';
import { middleOf } from '../../../../base/kit/geometry.ts';
import { Box, Note, Text } from '../../../../base/draw/shapes.tsx';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { When } from './marks.tsx';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import { isStack } from '../layout.ts';
import { memoByValue } from '../memoByValue.ts';
import { cellBox, keyBox } from '../places.ts';
import { eligibleCount } from '../steps.ts';
import type { Drawn } from './marks.tsx';
import { Die } from './marks.tsx';
import { ExitLabel, FindTitle, PickTitle } from './titles.tsx';

/** A sheet behind the map is drawn for so many more keys. */
const SHEET_KEYS = 10_000;
const SHEETS_MAX = 3;
/** A lower key has no second line for its Service. */
const NAMED_FROM = 26;

function OtherKey({ d, entry, nth }: Drawn & { entry: PathEntry; nth: number }) {
  const box = cellBox(d, nth);
  const [x, y] = middleOf(box);
  const size = d.plan.large ? d.plan.type.note : 12;
  const max = box.w - 6;
  const isNamed = box.h >= NAMED_FROM;
  return (
    <g data-part="other-key">
      <Box rect={box} round={6} fill="panel" tone="half" width={1.5} />
      <Text
        at={[x, isNamed ? y - size * 0.6 : y]}
        align="middle"
        font="mono"
        tone="ink-2"
        size={size}
        max={max}
        whole
      >
        {entry.address}
      </Text>
      {isNamed && (
        <Note at={[x, y + size * 0.62]} align="middle" tone="ink-3" size={size}>
          {fitName(entry.name, size, max)}
        </Note>
      )}
    </g>
  );
}

/** The key that the packet asks for, and what the map has for it: the Service, or in ebpf its number of backends. */
function AskedKey({ d, found }: Drawn & { found: boolean }) {
  const { t } = useTranslation('path');
  const { service, own, mode } = d.setting;
  const { text, note } = d.plan.type;
  const box = keyBox(d);
  const [, y] = middleOf(box);
  const size = service.address.length > 16 ? text - 2 : text;
  const room = box.w - 68 - textWidth(service.address, size, 'mono');
  const state = own < 0 ? 'vacant' : found ? 'found' : '';
  const hasSlot = mode === 'ebpf' && d.plan.large;
  const slots = eligibleCount(d.setting);
  const words = t('slots', { slots });
  const count = hasSlot || textWidth(words, text) <= room + 16 ? words : `×${slots}`;
  const value = mode === 'ebpf' ? count : `→ ${fitName(service.name, text - 2, room)}`;
  return (
    <g className={`path-key ${state}`} data-part="key">
      <Box rect={box} round={7} />
      <path d={`M${box.x + 22},${y}a5,5 0 1 0 -10,0a5,5 0 1 0 10,0h12v6m-6,-6v5`} />
      <Text at={[box.x + 42, hasSlot ? y - 10 : y]} font="mono" heavy size={size}>
        {service.address}
      </Text>
      {hasSlot ? (
        <Text at={[box.x + 42, y + 11]} size={note + 1}>
          {`${t('slot', { slot: 0 })} → ${own < 0 ? '?' : value}`}
        </Text>
      ) : (
        <Text at={[box.x + box.w - 8, y]} align="end" size={text} max={room + 16} whole>
          {own < 0 ? '?' : value}
        </Text>
      )}
    </g>
  );
}

/** A map, and sheets behind it for the keys that are left out. */
export function Sheets({ d, rect }: Drawn & { rect: Rect }) {
  const rest = d.setting.entries.find((e) => !e.rule)?.count ?? 0;
  const sheets = Math.min(SHEETS_MAX, Math.ceil(rest / SHEET_KEYS));
  return Array.from({ length: sheets + 1 }, (_, i) => 4 * (sheets - i)).map((by) => (
    <Box
      key={by}
      rect={{ ...rect, x: rect.x + by, y: rect.y + by }}
      round={12}
      fill="pale"
      tone="mode"
    />
  ));
}

/** The key that is asked for, among four others. */
export const Keys = memoByValue(
  function Keys({ d }: Drawn) {
    const { entries, own, service } = d.setting;
    return (
      <>
        {entries
          .filter((e) => e.rule && e.index !== own)
          .map((entry, nth) => (
            <OtherKey key={entry.index} d={d} entry={entry} nth={nth} />
          ))}
        {service.by !== 'Headless' && (
          <When when={d.moment('find')}>{(found) => <AskedKey d={d} found={found} />}</When>
        )}
      </>
    );
  },
  ({ d }) => [d.setting, d.plan.map, d.moment('find')],
);

/** The die. While it picks, it is drawn above the packet, which would hide its result. */
export function MapDie({ d }: Drawn) {
  const isRolled = d.request !== undefined && !d.request.sticky;
  const { chosen, backend = -1 } = d.request?.first ?? {};
  const face = chosen?.slot ?? backend + 1;
  return (
    <g className={d.request?.sticky ? 'unused' : undefined}>
      <When when={isRolled && d.moment('pick', 0.4)}>
        {(rolled) => (
          <Die
            at={d.onExit(d.plan.dice)}
            size={d.plan.die + 4}
            face={rolled ? face : 0}
            hit={rolled}
            rolls={isRolled && !rolled ? d.timing('pick', 0, 0.4) : undefined}
          />
        )}
      </When>
    </g>
  );
}

/** nftables: one key of a map, and one die for all endpoints. */
export function KeyMap({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { large, lookup, type } = d.plan;
  const map = d.whatIf ? t('map.keys', { keys: formatNumber(d.count.services) }) : t('map');
  return (
    <>
      <FindTitle d={d}>{large ? map : t('map.lookup')}</FindTitle>
      <PickTitle d={d} mode="nftables" how="random" />
      {large && (
        <Text at={lookup} tone="mode" size={type.title}>
          {t('lookup')}
        </Text>
      )}
      <Sheets d={d} rect={d.plan.map} />
      <Keys d={d} />
      {d.exits.length > 0 && !d.isAt('pick') && <MapDie d={d} />}
      {large &&
        d.exits.map((card) => (
          <ExitLabel key={card.place} d={d} card={card}>
            {isStack(card) ? '…' : String(card.members[0]! + 1)}
          </ExitLabel>
        ))}
    </>
  );
}
