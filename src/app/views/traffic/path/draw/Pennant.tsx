import { useTranslation } from 'react-i18next';
import type { Flag, FlagRow } from '../flags.ts';
import { textWidth } from '../textWidth.ts';
import { Label } from './marks.tsx';

const GAP = 28;
const LINE = 22;
const PAD = 10;

interface Line {
  readonly key: string;
  readonly value: string;
  readonly old?: boolean;
}

function linesOf({ value, old }: FlagRow, key: string, changed: boolean): readonly Line[] {
  if (old === undefined || !changed) return [{ key, value: old ?? value }];
  return [
    { key, value: old, old: true },
    { key: '', value },
  ];
}

/** A packet's flag, drawn around the origin. Until `changed` it has the old addresses. */
export function Pennant({ flag, tone, changed }: { flag: Flag; tone: string; changed: boolean }) {
  const { t } = useTranslation('path');
  const wide = flag.rows.flatMap((row) => linesOf(row, row.key && t(row.key), changed));
  const valueWidth = Math.max(...wide.map((l) => textWidth(l.value, 18, true)));
  const keyWidth = Math.max(...wide.map((l) => (l.key ? textWidth(l.key, 14) + 8 : 0)));
  // At the picture's left edge a wide flag has its key on a line of its own.
  const room = flag.side === 'left' && flag.stays ? flag.stays[0] - GAP - 20 : Infinity;
  const stacks = keyWidth + valueWidth + 2 * PAD > room;
  const lines = stacks
    ? [{ key: wide[0]!.key, value: '' }, ...wide.map((l) => ({ ...l, key: '' }))]
    : wide;
  const indent = stacks ? 0 : keyWidth;
  const width = indent + valueWidth + 2 * PAD;
  const height = lines.length * LINE + 12;
  const [x, y, tipX, tipY] = {
    left: [-GAP - width, -height / 2, -GAP, 0] as const,
    right: [GAP, -height / 2, GAP, 0] as const,
    above: [-width / 2, -GAP - height, 0, -GAP] as const,
    below: [-width / 2, GAP, 0, GAP] as const,
  }[flag.side];
  return (
    <g className={`path-flag ${tone}`} data-part="flag">
      <path className="tip" d={`M${tipX - 8},${tipY}l8,-8 8,8 -8,8z`} />
      <rect x={x} y={y} width={width} height={height} rx={7} />
      {[...lines.entries()].map(([i, { key, value, old }]) => {
        const [left, middle] = [x + PAD + indent, y + 17 + LINE * i];
        return (
          <g key={i}>
            <Label at={[x + PAD, middle]} look="bold" size={14}>
              {key}
            </Label>
            <Label at={[left, middle]} look={old ? 'code old' : 'code heavy'}>
              {value}
            </Label>
            {old && (
              <path
                className="strike"
                d={`M${left - 2},${middle}h${textWidth(value, 18, true) + 4}`}
              />
            )}
          </g>
        );
      })}
    </g>
  );
}
