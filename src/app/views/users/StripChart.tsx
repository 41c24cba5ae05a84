import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { UsersAnswer, UsersBar } from '../../../protocol/users.ts';
import { PicturePlace } from '../../base/draw/Place.ts';
import { Button } from '../../base/kit/Button.tsx';
import { duration } from '../../base/kit/clock.ts';
import type { Flag } from './placeFlags.ts';
import { placeFlags, POLE_WIDTH } from './placeFlags.ts';
import type { StripSize } from './stripSize.ts';
import { markText, markTitle, timeText } from './words.ts';

/** Heights and widths in units of the text: the row of labels, that of the axis, and the column of names. */
const LABELS = 1.6;
const AXIS = 1.3;
const NAMES = 5;
/** A lower plot has room only for the median beside it. */
const NAMES_HEIGHT = 2.5;
/** The bars' share of the height that they share with the line. */
const BARS_SHARE = 0.64;

interface Props {
  readonly users: UsersAnswer;
  readonly size: StripSize;
  /** The moment on screen, if `users` is from a later one. */
  readonly present?: UsersAnswer | undefined;
  readonly onMark?: ((at: number) => void) | undefined;
}

function plotOf({ from, until, stepUs, bars }: UsersAnswer, { chart, text }: StripSize) {
  const width = chart.width - NAMES * text;
  const [top, foot] = [LABELS * text + 3, chart.height - AXIS * text];
  const base = top + (foot - top) * BARS_SHARE;
  const xOf = (at: number): number => (width * (at - from)) / (until - from);
  const step = xOf(from + stepUs);
  const most = Math.max(1, ...bars.map(({ succeeded, failed }) => succeeded + failed));
  const slowest = Math.max(1, ...bars.map(({ medianUs }) => medianUs));
  // With square roots, a spike does not flatten the bars before it. A single failure must be seen too.
  const heightOf = (calls: number, { succeeded, failed }: UsersBar): number =>
    calls && Math.max(2, ((base - top) * calls) / Math.sqrt(most * (succeeded + failed)));
  const column = (at: number, y: number, height: number): string =>
    height > 0
      ? `M${xOf(at).toFixed(1)} ${y.toFixed(1)}h${(0.78 * step).toFixed(1)}v${(-height).toFixed(1)}h${(-0.78 * step).toFixed(1)}z`
      : '';
  const point = ({ at, medianUs }: UsersBar, index: number): string => {
    if (medianUs === 0) return '';
    const before = bars[index - 1];
    const y = (foot - ((foot - base - 4) * medianUs) / slowest).toFixed(1);
    const goesOn = before?.medianUs && at - before.at === stepUs;
    return `${goesOn ? '' : `M${xOf(at).toFixed(1)} ${y}`}L${(xOf(at) + step / 2).toFixed(1)} ${y}`;
  };
  return {
    width,
    top,
    base,
    foot,
    xOf,
    failed: bars.map((bar) => column(bar.at, base, heightOf(bar.failed, bar))).join(''),
    succeeded: bars
      .map((bar) => column(bar.at, base - heightOf(bar.failed, bar), heightOf(bar.succeeded, bar)))
      .join(''),
    line: bars.map(point).join(''),
  };
}

function FlagView({ flag, size, onMark }: { flag: Flag } & Pick<Props, 'size' | 'onMark'>) {
  const { t } = useTranslation('users');
  const { x, isOwn, marks, label } = flag;
  const { text, chart } = size;
  const left = x - (POLE_WIDTH * text) / 2;
  const title = [...new Set(marks.map((mark) => markTitle(mark, t)))].slice(0, 6).join(', ');
  const box = {
    className: 'users-flag',
    'data-own': isOwn || undefined,
    style: {
      left,
      top: LABELS * text,
      width: POLE_WIDTH * text,
      height: chart.height - (LABELS + AXIS) * text,
    },
  };
  const words = label && (
    <b style={{ left: label.left - left, width: label.width, height: LABELS * text }}>
      {label.text}
    </b>
  );
  if (!use(PicturePlace).hasControls || !onMark) return <span {...box}>{words}</span>;
  return (
    <Button
      look="plain"
      {...box}
      data-id={`users/mark/${marks[0]!.kind}`}
      label={t('goTo', { marks: title })}
      onClick={() => onMark(marks[0]!.at)}
    >
      {words}
    </Button>
  );
}

/** The requests of each second as bars, their median time as a line, and the marks. */
export function StripChart({ users, size, present, onMark }: Props) {
  const { t } = useTranslation('users');
  const { chart, text } = size;
  const { from, until, marks, headline, isRunning } = users;
  const { width, top, base, foot, xOf, ...paths } = plotOf(users, size);
  const cause = 'cause' in headline ? headline.cause : undefined;
  const flags = placeFlags(marks, {
    width: chart.width,
    text,
    xOf,
    cause,
    textOf: (mark) => markText(mark, t),
  });
  const isNow = isRunning && !present;
  const cursor = present && Math.max(0, xOf(present.now));
  const { medianUs } = present ?? users;
  return (
    <div className="users-chart" style={chart} data-id="users/chart">
      <svg {...chart} aria-hidden="true">
        <rect className="users-times" y={base + 2} width={width} height={foot - base - 2} />
        <path className="users-succeeded" d={paths.succeeded} />
        <path className="users-failed" d={paths.failed} />
        <path className="users-median" d={paths.line} />
        {cursor !== undefined && (
          <>
            <rect
              className="users-later"
              x={cursor}
              y={top - 1}
              width={Math.max(0, width - cursor)}
              height={foot - top + 1}
            />
            <path className="users-cursor" d={`M${cursor} ${top - 2}V${foot + 2}`} />
          </>
        )}
      </svg>
      {flags.map((flag) => (
        <FlagView key={flag.marks[0]!.at} {...{ flag, size, onMark }} />
      ))}
      <p className="users-axis flex-spread" style={{ width, top: foot }} aria-hidden="true">
        <span>{t(isNow ? 'ago' : 'earlier', { time: timeText(until - from, t) })}</span>
        <span>{t(isNow ? 'now' : 'end')}</span>
      </p>
      <p
        className="users-names"
        style={{ left: width + text / 2, bottom: chart.height - foot - text / 4 }}
      >
        {foot - top > NAMES_HEIGHT * text && (
          <span
            aria-hidden="true"
            style={{ marginBottom: Math.max(0, (foot - top) / 2 - 1.6 * text) }}
          >
            {t('bars')}
          </span>
        )}
        <b title={t('median')} data-id="users/median">
          <span className="sr">{t('median')} </span>
          {medianUs > 0 ? duration(medianUs) : '–'}
        </b>
      </p>
    </div>
  );
}
