import { useTranslation } from 'react-i18next';
import type { Rollout, RolloutColumn, RolloutPod } from '../../../../../protocol/rollout.ts';
import { Box, Line, Note, Sign, Text } from '../../../../base/draw/shapes.tsx';
import type { Rect } from '../../../../base/kit/geometry.ts';
import { clamp, middleOf, rectAt } from '../../../../base/kit/geometry.ts';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { COUNTS, totalOf } from '../counts.ts';
import { TYPE } from './layout.ts';
import { VERSION_LOOKS } from './SetShape.tsx';
import { limitTexts } from './words.ts';

/** The width of a column: the least, the least with a label, and the most. */
const PITCH = { least: 5, labeled: 36, most: 78 };
/** The newest column and the goal always have room for their labels. */
const NOW_WIDTH = 46;
/** In lower rows, Pods of one state merge into a bar. */
const ROW_LEAST = 15;
/** A narrower block has no text, and a thinner outline. */
const BLOCK_NARROW = 22;

const LOOKS = {
  old: { ...VERSION_LOOKS.old, tone: undefined, mark: 'ready' },
  updated: { ...VERSION_LOOKS.new, tone: undefined, mark: 'ready' },
  unready: { fill: 'panel', ink: 'ink-2', tone: 'line-3', mark: 'notready' },
  starting: { fill: 'wait-fill 18', ink: 'wait', tone: 'wait', mark: 'notready' },
  creating: { fill: 'api 10', ink: 'api', tone: 'api', mark: 'creating' },
  failed: { fill: 'fail 12', ink: 'fail', tone: 'fail', mark: 'error' },
  goal: { fill: 'panel', ink: 'api', tone: 'api', mark: undefined },
} as const;

type BlockKind = keyof typeof LOOKS;

const readyIn = ({ old, updated }: RolloutColumn): number => old + updated;

/** Returns at most so many columns, evenly spread from the first on. */
function thinned(columns: readonly RolloutColumn[], most: number): readonly RolloutColumn[] {
  const step = Math.ceil(columns.length / most);
  return columns.filter((_, i) => i % step === 0);
}

function Block({ kind, rect, text }: { kind: BlockKind; rect: Rect; text: string }) {
  const { fill, ink, tone, mark } = LOOKS[kind];
  const [x, y] = middleOf(rect);
  const width = textWidth(text, TYPE);
  const hasText = rect.h >= 14 && Math.max(width + 2, BLOCK_NARROW) <= rect.w;
  const hasMark = rect.h >= 14 && (hasText ? width + 22 : 15) <= rect.w && mark !== undefined;
  return (
    <>
      <Box
        rect={rect}
        round={Math.min(4, rect.w / 4)}
        {...{ fill, tone }}
        width={rect.w < BLOCK_NARROW ? 0.6 : 1.25}
        className={`rollout-block-${kind}`}
      />
      {hasMark && (
        <Sign
          name={mark}
          at={[hasText ? x - width / 2 - 2 : x, y]}
          size={kind === 'updated' ? 10 : 13}
          {...(kind === 'updated' && { ground: 'panel' })}
        />
      )}
      {hasText && (
        <Text at={[hasMark ? x + 8 : x, y]} align="middle" size={TYPE} tone={ink}>
          {text}
        </Text>
      )}
    </>
  );
}

interface StackProps {
  readonly rollout: Rollout;
  readonly counts: readonly (readonly [BlockKind, number])[];
  /** The place of the lowest Pod. */
  readonly cell: Rect;
}

function Stack({ rollout: { from, to }, counts, cell }: StackProps) {
  const { t } = useTranslation('rollout');
  const isBar = cell.h < ROW_LEAST;
  const [side, edge] = [cell.w * 0.08, isBar ? 0 : cell.h * 0.08];
  const hasVersions = [...from, to].every((version) => version.length <= 6);
  return counts.flatMap(([kind, count], index) => {
    const below = counts.slice(0, index).reduce((n, [, pods]) => n + pods, 0);
    const isOld = kind === 'old' || kind === 'unready';
    const old = hasVersions && from.length === 1 ? from[0]! : t('block.old');
    const version = isOld ? old : hasVersions ? to : t('block.new');
    const pods = isBar ? count : 1;
    return Array.from({ length: isBar ? Math.min(1, count) : count }, (_, i) => {
      const top = cell.y - (below + i + pods - 1) * cell.h;
      const rect = rectAt(cell.x + side, top + edge, cell.w - 2 * side, pods * cell.h - 2 * edge);
      return (
        <Block key={`${kind} ${top}`} kind={kind} rect={rect} text={isBar ? `${count}` : version} />
      );
    });
  });
}

const countsOf = (column: RolloutColumn) => COUNTS.map((kind) => [kind, column[kind]] as const);

/** Returns the newest counts, in which the new Pods that are not ready have the colors of their cards. */
function countsNow({ columns, sets }: Rollout): StackProps['counts'] {
  const column = columns.at(-1)!;
  const pods = sets.find((set) => set.isNew)?.pods ?? [];
  const count = (state: RolloutPod['class']) => pods.filter((pod) => pod.class === state).length;
  const failed = Math.min(column.starting, count('failed'));
  const creating = Math.min(column.starting - failed, count('progress'));
  const starting = column.starting - failed - creating;
  return [...countsOf({ ...column, starting }), ['creating', creating], ['failed', failed]];
}

/** Marks a column in which no Pod is ready. */
function Downtime({ rect, hasLabel }: { rect: Rect; hasLabel: boolean }) {
  const { t } = useTranslation('rollout');
  const middle = middleOf(rect);
  const angle = textWidth(t('downtime'), TYPE) + 4 > rect.w ? -90 : 0;
  return (
    <>
      <Box rect={rect} round={0} fill="fail 18" />
      {hasLabel && rect.w >= ROW_LEAST && (
        <g transform={`rotate(${angle} ${middle.join(' ')})`}>
          <Text at={middle} align="middle" size={TYPE} tone="fail">
            {t('downtime')}
          </Text>
        </g>
      )}
    </>
  );
}

function ChangeLabel({
  change,
  x,
  y,
  max,
}: Required<Pick<RolloutColumn, 'change'>> & Record<'x' | 'y' | 'max', number>) {
  const { t } = useTranslation('rollout');
  const { what, isNew } = change;
  const subject = what === 'ready' || what === 'unready' ? 'ready' : isNew ? 'new' : 'old';
  const words = [what === 'created' || what === 'ready' ? '+1' : '−1', t(`block.${subject}`)];
  return (max >= 60 ? [words.join(' ')] : words).map((line, i) => (
    <Note key={line} at={[x, y + i * 15]} align="middle" size={TYPE} max={max}>
      {line}
    </Note>
  ));
}

interface ChartProps {
  readonly rollout: Rollout;
  readonly rect: Rect;
  readonly upright: boolean;
}

/** One column for each change, then the newest in a frame, then the goal. */
function Columns({ rollout, rect: plot, row, upright }: ChartProps & { row: number }) {
  const { t } = useTranslation('rollout');
  const { columns, endedAt, wanted, kept } = rollout;
  const hasGoal = endedAt === 0 && rollout.from.length > 0;
  const ends = hasGoal ? 2.2 : 1.1;
  const wide = clamp(plot.w / (columns.length - 1 + ends), NOW_WIDTH, PITCH.most);
  const room = plot.w - ends * wide;
  const past = thinned(columns.slice(0, -1), room / PITCH.least);
  const pitch = Math.min(PITCH.most, room / past.length);
  const bottom = plot.y + plot.h;
  const [now, goal] = [plot.x + past.length * pitch + 3, plot.x + plot.w - wide];
  const stack = (counts: StackProps['counts'], x: number, width: number) => (
    <Stack {...{ rollout, counts }} cell={rectAt(x, bottom - row, width, row)} />
  );
  const downtime = (column: RolloutColumn, x: number, width: number) =>
    wanted > 0 &&
    readyIn(columns[0]!) > 0 &&
    readyIn(column) === 0 && (
      <Downtime rect={rectAt(x, plot.y, width, plot.h)} hasLabel={totalOf(column) === 0} />
    );
  const label = (text: string, x: number, font: 'sans' | 'bold' = 'sans') => (
    <Text
      at={[x, bottom + 11]}
      align="middle"
      size={TYPE}
      font={font}
      tone={font === 'bold' ? 'ink-1' : 'ink-2'}
    >
      {text}
    </Text>
  );
  return (
    <>
      {past.map((column, i) => (
        <g key={column.change ? column.revision : 'start'}>
          {downtime(column, plot.x + i * pitch, pitch)}
          {stack(countsOf(column), plot.x + i * pitch, pitch)}
          {column.change && pitch >= (upright ? 60 : PITCH.labeled) && (
            <ChangeLabel
              change={column.change}
              x={plot.x + (i + 0.5) * pitch}
              y={bottom + 11}
              max={pitch}
            />
          )}
        </g>
      ))}
      {past.length > 0 &&
        label(t(rollout.began > 0 ? 'start' : 'earlier'), plot.x + Math.max(pitch / 2, 14))}
      {downtime(columns.at(-1)!, now, wide)}
      {stack(countsNow(rollout), now, wide)}
      <Box rect={rectAt(now - 1, plot.y - 5, wide + 2, plot.h + 27)} round={7} tone="ink-1" />
      {label(t(endedAt > 0 && past.length > 0 ? 'end' : 'now'), now + wide / 2, 'bold')}
      {hasGoal &&
        stack(
          [
            ['old', kept],
            ['goal', wanted - kept],
          ],
          goal,
          wide,
        )}
      {hasGoal && label(t('goal'), goal + wide / 2)}
    </>
  );
}

/** The Pods after each change, in the band that maxSurge and maxUnavailable allow. */
export function LimitsChart(props: ChartProps & { leastRows?: number }) {
  const { rollout, rect, upright, leastRows = 1 } = props;
  const { t } = useTranslation('rollout');
  const { wanted, surge, unavailable, columns } = rollout;
  const [most, least] = [wanted + surge, Math.max(0, wanted - unavailable)];
  const rows = columns.reduce(
    (n, column) => Math.max(n, totalOf(column)),
    Math.max(leastRows, most),
  );
  const limits = [limitTexts(rollout, 'ceiling', t), limitTexts(rollout, 'floor', t)];
  const aside = Math.max(
    ...limits.flatMap(([limit, reason]) => [textWidth(limit, 16), textWidth(reason, TYPE, 'mono')]),
  );
  const left = 16 + textWidth(`${rows}`, TYPE);
  const plot = upright
    ? rectAt(rect.x + left, rect.y + 30, rect.w - left - 8, rect.h - 76)
    : rectAt(rect.x + left, rect.y + 16, rect.w - left - aside - 28, rect.h - 53);
  const row = plot.h / rows;
  const yOf = (pods: number): number => plot.y + plot.h - pods * row;
  const across = (pods: number): string => `M${plot.x} ${yOf(pods)}h${plot.w + 4}`;
  const tops = upright
    ? [rect.y + 14, rect.y + rect.h - 13]
    : [
        Math.min(yOf(most), yOf(0) - 40),
        clamp(yOf(least), Math.min(yOf(most) + 40, yOf(0)), yOf(0)),
      ];
  // A number that would touch a more important one is left out.
  const ticks = [most, least, wanted, 0].filter((n, i, all) =>
    all.slice(0, i).every((other) => Math.abs(other - n) * row >= ROW_LEAST),
  );
  const hue = least === 0 && wanted > 0 ? 'wait' : 'ok';
  return (
    <>
      <Box rect={rect} fill="panel" tone="line-2" width={1} />
      <Box
        rect={rectAt(plot.x, yOf(most), plot.w, (most - least) * row)}
        round={0}
        fill={least > 0 ? 'ok 13' : 'ok 5'}
      />
      <Line path={across(0)} tone="line-2" width={1} />
      <Line path={across(wanted)} tone="line-3" width={1} dashed />
      <Columns {...props} rect={plot} row={row} />
      <Line path={across(most)} tone="ok" />
      <Line path={across(least)} tone={hue} />
      {ticks.map((pods) => (
        <Text key={pods} at={[plot.x - 7, yOf(pods)]} align="end" size={TYPE}>
          {pods}
        </Text>
      ))}
      {limits.map(([limit, reason], i) => {
        const [x, y] = [upright ? rect.x + 9 : plot.x + plot.w + 14, tops[i]!];
        const size = upright ? 14 : 16;
        const indent = upright ? textWidth(limit, size) + 10 : 0;
        return (
          <g key={limit}>
            <Text at={[x, y]} size={size} tone={i === 0 ? 'ok' : hue}>
              {limit}
            </Text>
            <Text
              at={[x + indent, upright ? y : y + 18]}
              size={TYPE}
              font="mono"
              tone="ink-2"
              max={rect.x + rect.w - x - indent - 6}
              whole
            >
              {reason}
            </Text>
          </g>
        );
      })}
    </>
  );
}
