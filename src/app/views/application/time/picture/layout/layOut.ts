import type { TimeNote } from '../../../../../../protocol/timeNotes.ts';
import { fitPicture } from '../../../../../base/draw/fitPicture.ts';
import { PLACES } from '../../../../../base/draw/Place.ts';
import type { Size } from '../../../../../base/kit/geometry.ts';
import { rectAt } from '../../../../../base/kit/geometry.ts';
import type { Detail } from '../rows/briefPanel.ts';
import { briefPanel, rankedNotes } from '../rows/briefPanel.ts';
import type { Panel } from '../rows/panels.ts';
import { panelsOf } from '../rows/panels.ts';
import type { TimeInput } from '../TimePictureProps.ts';
import { say } from '../words.ts';
import type { Label } from './Ink.ts';
import { Ink, labelAt } from './Ink.ts';
import type { PlacedPanel } from './layOutPanel.ts';
import { layOutPanel } from './layOutPanel.ts';
import { estimateHeight, measure } from './measure.ts';
import type { Measures } from './Plot.ts';
import { lettering, xOf } from './Plot.ts';

/** The whole picture in pixels. */
export interface TimeLayout extends Measures {
  readonly height: number;
  /** Below 1 for a slide that does not fit even in its briefest form, because an audience cannot scroll. */
  readonly scale: number;
  readonly panels: readonly PlacedPanel[];
  /** The sheet of the close-up, behind everything else. */
  readonly backdrop: Ink;
  readonly hasCloseUp: boolean;
  /** The button that opens or closes the close-up. */
  readonly toggle: Label | undefined;
  /** The notes in the order of their numbers. */
  readonly numbered: readonly TimeNote[];
  /** The numbers of the notes whose text is not in the picture. */
  readonly unplaced: readonly number[];
}

/** The width of the edge around a panel, px. */
export const EDGE = 6;
/** The height of a note that is listed below the picture, as a multiple of the type size. */
const LISTED_HEIGHT = 2.5;

/** What a slide shows of one run, from the fullest to the briefest. */
const SLIDE_DETAILS: readonly Detail[] = [
  { notes: Infinity, lanes: 'shown' },
  { notes: 2, lanes: 'shown' },
  { notes: 1, lanes: 'shown' },
  { notes: 1, lanes: 'shown', dropsWellNodes: true },
  { notes: 2, lanes: 'shown', folds: 'others' },
  { notes: 1, lanes: 'shown', folds: 'others' },
  { notes: 1, lanes: 'shown', folds: 'all' },
  { notes: 1, lanes: 'shown', folds: 'together' },
  { notes: 1, lanes: 'none', folds: 'together' },
  { notes: 0, lanes: 'none' },
  { notes: 0, lanes: 'none', folds: 'together' },
];

/** What a low window tries before it scrolls. */
const LAPTOP_DETAILS: readonly Detail[] = [
  { notes: Infinity, lanes: 'cited' },
  { notes: Infinity, lanes: 'cited', folds: 'others' },
  { notes: Infinity, lanes: 'cited', folds: 'all' },
];

/** Returns the room above a panel that starts at `y`. */
export const ceilingAt = (y: number, { width }: Measures) => rectAt(-20, 0, width + 20, y);

/** Shades the close-up's span in the overview, and widens it into the sheet that starts at `sheet`. */
function drawFunnel(
  ink: Ink,
  { plot, axis, rows }: PlacedPanel,
  closeUp: Panel,
  sheet: number,
): void {
  const [start, end] = [xOf(plot, closeUp.from) - 2, xOf(plot, closeUp.until) + 2];
  const top = Math.max(0, rows[0]!.y + rows[0]!.ink.top - 12);
  const neck = axis.y + plot.type;
  const [left, right] = [
    Math.max(plot.margin, start - 110),
    Math.min(plot.width - plot.margin + 2, end + 110),
  ];
  ink.box('lens', rectAt(start, top, end - start, sheet - top), 6);
  ink.draw(
    'lens',
    `M${end} ${neck}Q${end} ${sheet} ${right} ${sheet}v1H${left}v-1Q${start} ${sheet} ${start} ${neck}z`,
  );
}

/** Returns the numbers of the notes whose text is in no panel. */
export function unplacedNumbers(
  all: readonly TimeNote[],
  panels: readonly PlacedPanel[],
): number[] {
  const written = panels.flatMap(({ notes }) =>
    notes.filter(({ hasText }) => hasText).map(({ note }) => note),
  );
  return all.flatMap((note, index) => (written.includes(note) ? [] : index + 1));
}

/** Returns the button that opens or closes the close-up, at the right margin. */
function toggleAt(text: string, y: number, measures: Measures): Label {
  return labelAt(text, [measures.width - measures.margin, y], lettering(measures, 'api'), 1);
}

function closingText({ isCompared, medium }: TimeInput): string {
  if (isCompared) return say('closeUp.both');
  return say(medium === 'laptop' ? 'closeUp.close' : 'closeUp.back');
}

/** Returns the titles of a close-up that hides the other Pods, which the outcome still counts. Longest first. */
function partTitles(closeUp: Panel, { pods, services }: TimeInput['recording']): string[] {
  if (pods.length < 2) return [];
  const part = say('closeUp.part', { pods: pods.length });
  const total = [...pods, ...services].reduce((sum, { requests }) => sum + requests.failed, 0);
  const { failed } = closeUp.rows.find(({ lane }) => !lane)!.pods[0]!.requests;
  if (failed === 0 || failed === total) return [part];
  const counts = { pods: pods.length, failed, total };
  return [say('closeUp.share', counts), say('closeUp.share.short', counts), part];
}

/** Returns the first of a close-up's titles that fits beside its button, or else the plain one. */
function titleBeside(
  toggle: Label,
  y: number,
  titles: readonly string[],
  measures: Measures,
): Label {
  const { type, margin } = measures;
  const titleOf = (text: string) =>
    labelAt(text, [margin, y], { size: type + 2, font: 'bold', tone: 'ink-1' });
  const fits = ({ x, w }: Label): boolean => x + w <= toggle.x - type;
  return titles.map(titleOf).find(fits) ?? titleOf(say('closeUp'));
}

function layOutPanels(
  input: TimeInput,
  contents: readonly Panel[],
  numbered: readonly TimeNote[],
  measures = measure(contents, input),
): TimeLayout {
  const { size, medium, explanation, mustFit = medium === 'slide' } = input;
  const { type, width, margin } = measures;
  const overview = contents.find((panel) => !panel.isCloseUp);
  const closeUp = contents.find((panel) => panel.isCloseUp);
  const heightOf = (panel: Panel): number => type * estimateHeight(panel, { medium, ease: 0 });
  const tightest = contents.reduce((sum, panel) => sum + heightOf(panel), 0);
  // The notes outside of a lone close-up are listed below the picture.
  const listed = numbered.length - contents.flatMap(({ notes }) => notes).length;
  const room = size.height - listed * type * LISTED_HEIGHT;
  // If the reader has to scroll anyway, shortening the notes gains nothing.
  const floor = !mustFit && tightest > size.height * 1.15 ? Infinity : room - EDGE;
  const spreads = medium !== 'phone' && floor < Infinity;
  const plotOf = ({ from, until, isCloseUp }: Panel) => ({ ...measures, from, until, isCloseUp });
  const said = new Set<string>();
  const backdrop = new Ink();
  const panels: PlacedPanel[] = [];
  let toggle: Label | undefined;
  let height = 0;
  if (overview) {
    const hasToggle = !closeUp && !input.isLow && explanation.closeUp !== undefined;
    const below = hasToggle ? type * 2 : 0;
    panels.push(
      layOutPanel(overview, plotOf(overview), {
        ceiling: [ceilingAt(EDGE, measures)],
        floor: floor - below,
        spreads: spreads && !closeUp,
        numbered,
        said,
      }),
    );
    height = panels[0]!.bottom + below + EDGE;
    if (hasToggle) toggle = toggleAt(say('closeUp.open'), height - type, measures);
  }
  if (closeUp) {
    const top = height + (overview ? Math.round(measures.ease * type) : 0);
    const y = top + EDGE + type;
    toggle = toggleAt(closingText(input), y, measures);
    const titles = overview ? [] : partTitles(closeUp, input.recording);
    const title = titleBeside(toggle, y, titles, measures);
    const ceiling = [
      ceilingAt(top + EDGE, measures),
      ...[title, toggle].map(({ x, w }) => rectAt(x, y, w, type)),
    ];
    const placed = layOutPanel(closeUp, plotOf(closeUp), {
      ceiling,
      floor: floor - EDGE,
      spreads,
      numbered,
      said,
    });
    if (overview) drawFunnel(backdrop, panels[0]!, closeUp, top);
    backdrop.box('lens', rectAt(margin / 2, top, width - margin, placed.bottom + EDGE - top), 12);
    backdrop.write(title);
    panels.push(placed);
    height = placed.bottom + 2 * EDGE;
  }
  const notes = { numbered, unplaced: unplacedNumbers(numbered, panels) };
  const sizes = { ...measures, height, scale: 1 };
  return { ...sizes, panels, backdrop, hasCloseUp: !!closeUp, toggle, ...notes };
}

/** Returns the height of a layout with the notes that are listed below it. */
const heightWithList = ({ height, unplaced, type }: TimeLayout): number =>
  height + unplaced.length * type * LISTED_HEIGHT;

/** Returns the first layout that a slide has room for. */
export function fitOnSlide(size: Size, layouts: Iterable<TimeLayout>): TimeLayout {
  function* framed() {
    for (const drawn of layouts) {
      const height = heightWithList(drawn);
      // A larger screen has larger type, which must not shrink either.
      yield { drawn, width: 0, height, smallestText: PLACES.slide.leastText, scaleMax: 1 };
    }
  }
  const { layout, scale } = fitPicture({ ...PLACES.slide, box: size }, framed());
  return { ...layout.drawn, scale };
}

/** Returns the measures of a panel without any height, which has the smallest type and spacing. */
const measureTight = (panel: Panel, { medium, size }: TimeInput): Measures =>
  measure([panel], { medium, size: { ...size, height: 0 } });

/** Yields ever briefer layouts. A close-up keeps its rows, and loses only notes with their lanes. */
function* layoutsOf(input: TimeInput): Generator<TimeLayout, undefined> {
  const { explanation } = input;
  const contents = panelsOf(input);
  yield layOutPanels(input, contents, explanation.notes);
  const [first] = contents;
  if (first!.isCloseUp) {
    const own = rankedNotes(explanation).filter((note) => first!.notes.includes(note));
    for (let count = own.length; count >= Math.min(1, own.length); count--) {
      const notes = explanation.notes.filter((note) => own.slice(0, count).includes(note));
      yield layOutPanels(
        input,
        panelsOf({ ...input, explanation: { ...explanation, notes } }),
        notes,
      );
    }
    return;
  }
  for (const detail of SLIDE_DETAILS) {
    const panel = briefPanel(input, detail);
    yield layOutPanels(input, [panel], panel.notes);
    yield layOutPanels(input, [panel], panel.notes, measureTight(panel, input));
  }
}

/** Returns the whole picture, or a briefer overview if only that fits. It keeps every note. */
function fitOnLaptop(input: TimeInput): TimeLayout {
  const { size, explanation, choice } = input;
  const contents = panelsOf(input);
  const whole = layOutPanels(input, contents, explanation.notes);
  const fits = (layout: TimeLayout): boolean => heightWithList(layout) <= size.height;
  // What the reader has opened stays open.
  if (fits(whole) || whole.hasCloseUp || choice.lanes) return whole;
  const briefs = LAPTOP_DETAILS.map((detail) => briefPanel(input, detail)).filter(
    ({ rows }, i, all) => rows.length < (all[i - 1] ?? contents[0]!).rows.length,
  );
  const last = briefs.at(-1) ?? contents[0]!;
  const tries = [...new Set([...briefs, last])].map((panel) => ({ panel, height: size.height }));
  // Notes are shortened only where that saves more than a few pixels.
  tries.push({ panel: last, height: size.height - LISTED_HEIGHT * whole.type });
  for (const { panel, height } of tries) {
    const tight = { ...input, size: { ...size, height }, mustFit: true };
    const brief = layOutPanels(tight, [panel], explanation.notes, measureTight(panel, input));
    if (fits(brief)) return brief;
  }
  return whole;
}

/** Lays out the picture. It needs no DOM, and the same input and language give the same result. */
export function layOut(input: TimeInput): TimeLayout {
  if (input.medium === 'laptop') return fitOnLaptop(input);
  const layouts = layoutsOf(input);
  return input.medium === 'slide' ? fitOnSlide(input.size, layouts) : layouts.next().value!;
}
