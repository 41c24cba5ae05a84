// Lays out two runs above each other, over one axis on which their actions are at the same place.
import { PLACES } from '../../../../base/draw/Place.ts';
import { boundsOf, overlaps, rectAt } from '../../../../base/kit/geometry.ts';
import type { Medium } from '../../../comparison/RunHead.ts';
import { HEAD_HEIGHT } from '../../../comparison/RunHead.ts';
import { drawAxis } from '../picture/layout/axis.ts';
import type { Label } from '../picture/layout/Ink.ts';
import { Ink, labelAt, lowered } from '../picture/layout/Ink.ts';
import type { TimeLayout } from '../picture/layout/layOut.ts';
import { ceilingAt, EDGE, fitOnSlide, unplacedNumbers } from '../picture/layout/layOut.ts';
import type { PlacedPanel } from '../picture/layout/layOutPanel.ts';
import { layOutPanel } from '../picture/layout/layOutPanel.ts';
import { estimateHeight, measure } from '../picture/layout/measure.ts';
import type { Measures, Plot } from '../picture/layout/Plot.ts';
import { lettering, xOf } from '../picture/layout/Plot.ts';
import type { Detail } from '../picture/rows/briefPanel.ts';
import type { TimeInput } from '../picture/TimePictureProps.ts';
import { actionText, say } from '../picture/words.ts';
import { pairPanels } from './pairPanels.ts';

/** Before and After. At least one of them has something to draw. */
type Pair = readonly (TimeInput | undefined)[];

const WITH_ALL_ROWS: readonly Detail[] = [
  { notes: 2, lanes: 'all' },
  { notes: 1, lanes: 'all' },
  { notes: 1, lanes: 'cited' },
  { notes: 1, lanes: 'shown' },
];

/** The first that fits the room is drawn. Only a slide, which cannot scroll, leaves out Pods. */
const DETAILS: Readonly<Record<Medium, readonly Detail[]>> = {
  phone: [],
  laptop: [
    ...WITH_ALL_ROWS,
    // What each Pod does explains the result, so spacing and type give way before the Pods are folded.
    ...[14, 13, 12].map((type): Detail => ({ notes: 1, lanes: 'shown', type })),
    { notes: 1, lanes: 'shown', folds: 'others' },
    { notes: 1, lanes: 'shown', folds: 'all' },
    { notes: 1, lanes: 'shown', folds: 'all', type: 12 },
  ],
  slide: [
    ...WITH_ALL_ROWS,
    { notes: 1, lanes: 'shown', pods: 3 },
    { notes: 1, lanes: 'shown', pods: 2 },
    { notes: 1, lanes: 'shown', pods: 1 },
    { notes: 1, lanes: 'none', pods: 1 },
    { notes: 1, lanes: 'none', folds: 'together' },
    { notes: 0, lanes: 'none', pods: 1 },
    { notes: 0, lanes: 'none', folds: 'together' },
  ],
};

/** For a picture that scrolls anyway. */
const SCROLLED: Detail = { notes: 1, lanes: 'cited' };

/** The height of an axis, as a multiple of the type size. */
const AXIS_HEIGHT = 2.2;

/** Returns the run whose close-up the button opens: After if it still needs one. */
export function mainRun(inputs: Pair): number {
  const enlarged = inputs.findLastIndex((input) => input?.explanation.closeUp);
  return enlarged >= 0 ? enlarged : inputs.findIndex(Boolean);
}

function divider({ margin, width }: Measures): Ink {
  const ink = new Ink();
  ink.draw('divider', `M${margin} 0H${width - margin}`);
  ink.taken.push(rectAt(0, -2, width, 4));
  return ink;
}

/** Ends a plot where its run has been computed to, at the same scale. */
function computedPart(plot: Plot, input: TimeInput | undefined): Plot {
  if (!input || input.recording.isStill || input.recording.until >= plot.until) return plot;
  const right = Math.max(plot.left + 1, Math.ceil(xOf(plot, input.recording.until)));
  const share = (right - plot.left) / (plot.right - plot.left);
  return { ...plot, right, until: plot.from + share * (plot.until - plot.from) };
}

/** Returns the button for the close-up: near its note if there is room, or else left of the axis. */
function toggleOf(panels: readonly PlacedPanel[], run: number): Label {
  const { plot, rows, notes, links, axis } = panels[run]!;
  const { type, width, margin } = plot;
  const letters = lettering(plot, 'api');
  const taken = [...rows, ...notes, links, axis].flatMap(({ ink, y }) =>
    ink.taken.map((rect) => lowered(rect, y)),
  );
  const text = say(plot.medium === 'phone' ? 'closeUp' : 'closeUp.why');
  const nearNotes = notes
    .filter(({ hasText }) => hasText)
    .flatMap(({ ink, y }) => {
      const box = lowered(boundsOf(ink.labels.slice(1)), y);
      return labelAt(text, [box.x, box.y + box.h + type], letters);
    });
  const besideRows = rows.map(({ y }) => labelAt(text, [width - margin, y], letters, 1));
  const free = [...nearNotes, ...besideRows].find(
    (label) =>
      label.x + label.w <= width - margin + 1 && !taken.some((rect) => overlaps(rect, label, 2)),
  );
  return free ?? labelAt(say('closeUp'), [margin, panels.at(-1)!.axis.y], letters);
}

function layOutWith(inputs: Pair, detail: Detail): TimeLayout {
  const { type } = detail;
  const contents = pairPanels(inputs, detail);
  const main = mainRun(inputs);
  const { size, medium, explanation } = inputs[main]!;
  const heading = HEAD_HEIGHT[medium];
  // A run that is still empty gets as much room as the other, so that little moves when it arrives.
  const expected = contents.map((panel, run) => (inputs[run] ? panel : contents[main]!));
  // Without any height, the type and the spacing are the smallest.
  const room = { width: size.width, height: type ? 0 : size.height };
  const measures = measure(expected, { medium, size: room }, type);
  const [upper = 0, lower = 0] = expected.map((panel) => estimateHeight(panel, measures));
  const hasOneAxis =
    new Set(contents.map(({ actions }) => actions.map(actionText).join())).size < 2;
  const saved = hasOneAxis ? AXIS_HEIGHT : 0;
  const floors = [
    ((size.height - heading) * (upper - saved)) / (upper + lower - saved),
    size.height,
  ];
  const numbered = contents.flatMap(({ notes }) => notes);
  const panels: PlacedPanel[] = [];
  for (const [run, panel] of contents.entries()) {
    const plot = { ...measures, from: panel.from, until: panel.until, isCloseUp: false, run };
    const top = run === 0 ? 0 : panels[0]!.bottom + heading;
    const blank = Math.min(floors[run]! - top, upper * plot.type) - 2 * AXIS_HEIGHT * plot.type;
    panels.push(
      layOutPanel(panel, computedPart(plot, inputs[run]), {
        ceiling: [ceilingAt(top + Math.max(1, inputs[run] ? 0 : blank), measures)],
        floor: medium === 'phone' ? Infinity : floors[run]! - (run === 0 ? 0 : EDGE),
        spreads: medium !== 'phone',
        numbered,
        said: new Set(),
        axis: run === 0 && hasOneAxis ? divider(measures) : drawAxis(panel, plot),
      }),
    );
  }
  const height = panels[1]!.bottom + EDGE;
  return {
    ...measures,
    height,
    scale: 1,
    panels,
    backdrop: new Ink(),
    hasCloseUp: false,
    toggle: explanation.closeUp && toggleOf(panels, main),
    numbered,
    unplaced: unplacedNumbers(numbered, panels),
  };
}

/** Lays out two runs with as much detail as fits. Below the first panel is room for the second run's heading. */
export function layOutPair(inputs: Pair): TimeLayout {
  const { size, medium } = inputs[mainRun(inputs)]!;
  function* layouts() {
    for (const detail of DETAILS[medium]) {
      yield layOutWith(inputs, detail);
      if (medium === 'slide') yield layOutWith(inputs, { ...detail, type: PLACES.slide.leastText });
    }
  }
  if (medium === 'slide') return fitOnSlide(size, layouts());
  for (const layout of layouts())
    if (Math.floor(layout.height) <= size.height && layout.unplaced.length === 0) return layout;
  return layOutWith(inputs, SCROLLED);
}
