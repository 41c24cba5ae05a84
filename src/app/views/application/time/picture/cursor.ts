// Where the keyboard and the pointer are in the picture, and what they open.
import type { TimePod } from '../../../../../protocol/overTime.ts';
import { clamp } from '../../../../base/kit/geometry.ts';
import type { RowEvent } from './events.ts';
import { rowEvents, rowTitle } from './events.ts';
import type { TimeLayout } from './layout/layOut.ts';
import type { PlacedRow } from './layout/layOutPanel.ts';
import { xOf } from './layout/Plot.ts';
import { podRow, selectedPod } from './rows/podRows.ts';
import { isWithin } from './rows/spans.ts';
import type { CloseUp, TimeChoice, TimeInput } from './TimePictureProps.ts';
import { offsetText, say } from './words.ts';

/** A row, and one of its events. It stays valid while the picture grows. */
export interface Cursor {
  readonly id: string;
  readonly isCloseUp: boolean;
  readonly run?: number | undefined;
  readonly event: RowEvent | undefined;
}

const rowsOf = (layout: TimeLayout) => layout.panels.flatMap(({ rows }) => rows);
const cursorOn = ({ row, plot }: PlacedRow, event: RowEvent | undefined): Cursor => ({
  id: row.id,
  isCloseUp: plot.isCloseUp,
  run: plot.run,
  event,
});

/** Returns a row's events, with those of the same time joined into one. */
function stopsOf({ row, plot }: PlacedRow): RowEvent[] {
  const texts = new Map<number, string>();
  for (const { at, text } of rowEvents(row, plot))
    texts.set(at, texts.has(at) && !row.curve ? `${texts.get(at)}; ${text}` : text);
  return [...texts].map(([at, text]) => ({ at, text }));
}

/** Returns the cursor's row. If its panel has closed, that is the same row in the other panel. */
export function rowUnder(layout: TimeLayout, cursor: Cursor | undefined): PlacedRow | undefined {
  const rows = rowsOf(layout).filter(
    ({ row, plot }) => row.id === cursor?.id && (plot.run === undefined || plot.run === cursor.run),
  );
  return rows.find(({ plot }) => plot.isCloseUp === cursor?.isCloseUp) ?? rows[0];
}

/** Returns the cursor after an arrow key. In another row, it goes to the last event up to the same time. */
export function moveCursor(
  layout: TimeLayout,
  cursor: Cursor | undefined,
  key: 'up' | 'down' | 'left' | 'right',
): Cursor | undefined {
  const rows = rowsOf(layout);
  const current = rowUnder(layout, cursor);
  if (!current) return rows[0] && cursorOn(rows[0], stopsOf(rows[0])[0]);
  const row =
    rows[
      clamp(
        rows.indexOf(current) + Number(key === 'down') - Number(key === 'up'),
        0,
        rows.length - 1,
      )
    ]!;
  // Two runs have different clocks, but start at the same place on the axis.
  const shift = row.plot.run === current.plot.run ? 0 : row.plot.from - current.plot.from;
  const time = (cursor?.event?.at ?? -Infinity) + shift;
  const stops = stopsOf(row);
  if (key === 'right') return cursorOn(row, stops.find(({ at }) => at > time) ?? stops.at(-1));
  return cursorOn(
    row,
    stops.findLast(({ at }) => (key === 'left' ? at < time : at <= time)) ?? stops[0],
  );
}

/** Returns the cursor for a click on a row. It has an event only if one is near. */
export function cursorAt(row: PlacedRow, x: number): Cursor {
  const { plot } = row;
  const away = ({ at }: RowEvent) => Math.abs(xOf(plot, at) - x);
  const near = stopsOf(row).filter(
    (event) => x >= plot.left - 4 && event.at > plot.from && away(event) < plot.type * 3,
  );
  return cursorOn(row, near.sort((a, b) => away(a) - away(b))[0]);
}

/** Returns the Pod that a row shows at a time. Folded Pods have no bar to select. */
function podUnder({ row }: PlacedRow, at = Infinity): TimePod | undefined {
  if (row.curve?.look === 'count') return undefined;
  return row.pods.findLast(({ createdAt }) => createdAt <= at) ?? row.pods[0];
}

/** Returns the close-up of a time: the span of the Pod's events that crowd around it. */
export function closeUpAround(input: TimeInput, row: PlacedRow, at: number): CloseUp | undefined {
  const { recording, explanation } = input;
  const changed = row.row.pods.find(
    ({ deletedAt, ready }) => deletedAt === at || ready.some(({ from }) => from === at),
  );
  const pod = podUnder(row, at) ?? changed ?? selectedPod(input);
  if (!pod) return undefined;
  if (explanation.closeUp?.pod === pod.uid && isWithin(explanation.closeUp, at))
    return explanation.closeUp;
  const reach = Math.max(1.2e6, (recording.until - recording.from) / 20);
  const near = rowEvents(podRow(recording, [pod]), recording)
    .map((event) => event.at)
    .filter((time) => Math.abs(time - at) < reach);
  const [first, last] = [Math.min(at, ...near), Math.max(at, ...near)];
  const padding = Math.round(last - first > 1e3 ? (last - first) / 6 : reach);
  return { pod: pod.uid, from: first - padding, until: last + padding };
}

/** Returns the Pod and the close-up once the cursor is on a row of the overview. `opens` is a click or Enter. */
export function choiceAt(
  input: TimeInput,
  row: PlacedRow,
  { event }: Cursor,
  opens: boolean,
): TimeChoice {
  const { choice } = input;
  // A replacement's lanes belong to the selection of the Pod that it replaces.
  const pod = (row.row.lane ? undefined : podUnder(row, event?.at)?.uid) ?? choice.pod;
  if (opens && event) return { pod, closeUp: closeUpAround(input, row, event.at) };
  // The Pod of a chosen close-up is the selected one, so it follows the arrow keys, and a click closes it.
  const leaves = pod && typeof choice.closeUp === 'object' && choice.closeUp.pod !== pod;
  if (!leaves) return { pod, closeUp: choice.closeUp };
  return { pod, closeUp: event ? closeUpAround(input, row, event.at) : 'closed' };
}

/** Returns what the caption says about the cursor. */
export function cursorSentence({ row }: PlacedRow, { event }: Cursor, zero: number): string {
  const name = rowTitle(row);
  return event
    ? say('announce', { name, time: offsetText(event.at - zero), text: event.text })
    : name;
}
