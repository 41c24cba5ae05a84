import { useTranslation } from 'react-i18next';
import type { PathEntry } from '../../../../../protocol/requestPath.ts';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import { BORDER, DICE, rungBox, rungY, SPINE } from '../geometry.ts';
import type { Exit } from '../layout.ts';
import { isStack } from '../layout.ts';
import { ladderEnd } from '../legs.ts';
import { memoByValue } from '../memoByValue.ts';
import { eligibleCount } from '../steps.ts';
import { nameLines, textWidth } from '../textWidth.ts';
import type { Drawn } from './marks.tsx';
import { At, Die, Label } from './marks.tsx';
import { ExitLabel, Titles } from './Titles.tsx';

interface RungProps {
  readonly entry: PathEntry;
  readonly row: number;
  readonly state: string;
}

const Rung = memoByValue(function Rung({ entry, row, state }: RungProps) {
  const { t } = useTranslation('path');
  const box = rungBox(row);
  const y = rungY(row);
  const { x, width } = box;
  const more = t('more', { more: formatNumber(entry.count) });
  const text = entry.rule ? entry.address || 'NodePorts' : more;
  const roomBeside = (size: number): number => width - 40 - textWidth(text, size, true);
  const size = textWidth(entry.name, 14) > roomBeside(18) ? 16 : 18;
  const room = roomBeside(size);
  const lines = entry.name === '' ? [] : nameLines(entry.name, room, 11);
  return (
    <g className={`path-rung ${state} ${entry.rule ? '' : 'many'}`} data-part="rung">
      <path className="tie" d={`M${SPINE},${y}H${x}`} />
      {!entry.rule && <rect {...box} x={x + 4} y={box.y + 3} rx={5} />}
      <rect {...box} rx={5} />
      {state === 'matched' && <path className="verdict" d={`M${x + 7},${y}l5,5 9,-10`} />}
      {state === 'passed' && (
        <path className="verdict" d={`M${x + 9},${y - 5}l10,10m0,-10l-10,10`} />
      )}
      <Label at={[x + 28, y]} look={entry.rule ? 'code' : 'bold'} size={size}>
        {text}
      </Label>
      {[...lines.entries()].map(([i, line]) => (
        <Label
          key={i}
          at={[x + width - 7, y + 12 * i - 6 * (lines.length - 1)]}
          look="end"
          size={lines.length > 1 ? 12 : 14}
          max={room}
        >
          {line}
        </Label>
      ))}
    </g>
  );
});

/** The rule of one endpoint: a die with its odds, or none for the last rule. */
function Odds({ d, card, nth }: Drawn & { card: Exit; nth: number }) {
  const { t } = useTranslation('path');
  const left = eligibleCount(d.setting) - card.members[0]!;
  const isLast = left === 1 && !isStack(card);
  const isRolled = card.exit <= (d.picked?.exit ?? 0) && !d.request?.sticky;
  const rolls = isRolled ? d.timing('pick', 0.15 * nth, 0.45 + 0.15 * nth) : undefined;
  const odds = isStack(card) ? '…' : `1/${left}`;
  return (
    <>
      {!isLast && (
        <g className={d.request?.sticky ? 'unused' : undefined}>
          <At when={isRolled && d.moment('pick', 0.45 + 0.15 * nth)}>
            {(rolled) => (
              <g
                transform={
                  rolled && card !== d.picked ? `rotate(-12 ${DICE} ${card.exit})` : undefined
                }
              >
                <Die
                  at={[DICE, card.exit]}
                  size={44}
                  face={5 - nth}
                  hit={rolled && card === d.picked}
                  rolls={rolled ? undefined : rolls}
                />
              </g>
            )}
          </At>
        </g>
      )}
      <ExitLabel d={d} card={card}>
        {isLast ? t('rest') : odds}
      </ExitLabel>
    </>
  );
}

/** The number of rolls that missed before the picked one, when some of them have no die. */
function Misses({ d }: Drawn) {
  const { t } = useTranslation('path');
  const missed = d.picked?.members[0] ?? 0;
  const drawn = d.exits.filter((card) => card.exit < (d.picked?.exit ?? 0)).length;
  if (missed <= drawn || d.request?.sticky) return null;
  return (
    <At when={d.moment('pick', 0.2)}>
      {(rolled) =>
        rolled && (
          <Label at={[DICE + 14, 285]} look="end heavy" size={15} max={76}>
            {t('missed', { missed: formatNumber(missed) })}
          </Label>
        )
      }
    </At>
  );
}

/** iptables: a list of rules that is read from the top, and a die for each endpoint. */
export function Ladder({ d }: Drawn) {
  const { entries, own } = d.setting;
  const end = ladderEnd(d);
  return (
    <>
      <Titles d={d} x={260} find="ladder" pick="chance" />
      {entries.map((entry, row) => {
        const part = (rungY(row) - BORDER) / (end - BORDER);
        const verdict = entry.index === own ? 'matched' : 'passed';
        return (
          <At key={entry.index} when={part <= 1 && d.moment('find', part)}>
            {(read) => <Rung entry={entry} row={row} state={read ? verdict : ''} />}
          </At>
        );
      })}
      <Misses d={d} />
      {d.exits.length > 1 &&
        d.exits.map((card, nth) => <Odds key={card.y} d={d} card={card} nth={nth} />)}
    </>
  );
}
