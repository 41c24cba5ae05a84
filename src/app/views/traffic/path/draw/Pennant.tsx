import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Point } from '../../../../base/kit/geometry.ts';
import { LeastType } from '../../../../base/draw/LeastType.ts';
import { Text } from '../../../../base/draw/shapes.tsx';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import type { Flag, FlagRow } from '../flags.ts';
import type { Drawn } from './marks.tsx';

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

interface Props extends Drawn {
  readonly flag: Flag;
  /** Where its origin ends up; it is moved so that it is within the opened node there. */
  readonly end: Point | undefined;
  readonly tone: string;
  /** Until then it has the old addresses. */
  readonly changed: boolean;
}

/** A packet's flag, drawn around the origin. */
export function Pennant({ d: { plan }, flag, end, tone, changed }: Props) {
  const { t } = useTranslation('path');
  const { name, text, note } = plan.type;
  const isCall = flag.rows[0]!.key === 'connect';
  // An upright picture has no room for the name of the call.
  const named = ({ key }: FlagRow) => (key === '' || (isCall && plan.upright) ? '' : t(key));
  const lines = flag.rows.flatMap((row) => linesOf(row, named(row), changed));
  const keySize = Math.max(note, use(LeastType));
  const indent = Math.max(...lines.map((l) => (l.key ? textWidth(l.key, keySize) + 8 : 0)));
  const widthAt = (size: number) => Math.max(...lines.map((l) => textWidth(l.value, size, 'mono')));
  const fitting = Math.floor(((flag.room ?? Infinity) - indent - 2 * PAD) / widthAt(1));
  const size = Math.min(plan.upright ? text : name, Math.max(note, fitting));
  const [gap, line] = [plan.packet / 2 + 9, size + 4];
  const width = indent + widthAt(size) + 2 * PAD;
  const height = lines.length * line + 10;
  const [wanted, y, tipX, tipY] = {
    left: [-gap - width, -height / 2, -gap, 0] as const,
    right: [gap, -height / 2, gap, 0] as const,
    above: [-width / 2, -gap - height, 0, -gap] as const,
    below: [-width / 2, gap, 0, gap] as const,
  }[flag.side];
  const right = flag.right ?? (plan.upright ? plan.width - 4 : plan.others - 4);
  const x = end ? Math.max(4 - end[0], Math.min(wanted, right - width - end[0])) : wanted;
  return (
    <g className={`path-flag ${tone} ${isCall ? 'call' : ''}`} data-part="flag">
      <path className="tip" d={`M${tipX - 8},${tipY}l8,-8 8,8 -8,8z`} />
      <rect x={x} y={y} width={width} height={height} rx={7} />
      {[...lines.entries()].map(([i, { key, value, old }]) => {
        const [left, middle] = [x + PAD + indent, y + 5 + line * (i + 0.5)];
        return (
          <g key={i}>
            <Text at={[x + PAD, middle]} size={note}>
              {key}
            </Text>
            <Text at={[left, middle]} font="mono" heavy={!old} size={size}>
              {value}
            </Text>
            {old && (
              <path
                className="strike"
                d={`M${left - 2},${middle}h${textWidth(value, size, 'mono') + 4}`}
              />
            )}
          </g>
        );
      })}
    </g>
  );
}
