import type { Application } from '../../../../../protocol/application.ts';
import type { Size } from '../../../../base/kit/geometry.ts';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { workloadsOf } from '../../diagram/changes/withGonePods.ts';
import type { Place } from '../../../../base/draw/Place.ts';
import type { Wording } from '../../diagram/useWording.ts';
import { type Face, Faces } from '../../overview/faces.ts';
import type { Graph } from '../../overview/Graph.ts';
import { SMALL } from '../../overview/labels.ts';
import { layOut, STAGE } from '../../overview/layout/layOut.ts';
import { shapeOf } from '../../overview/layout/Shape.ts';
import { facesInOrder, LIST_BELOW, type Overview } from '../../overview/Overview.ts';
import { droppedNames, widest } from './cuts.ts';
import { foldingsOf } from './foldings.ts';
import { boxAboveNote, type Host, legibleScale, SMALLEST_TEXT } from './Host.ts';
import type { Stills, StillState } from './Stills.ts';

/** The font size of a name at which a card's other text reaches the minimum size, px. */
export const NAME_SIZE = SMALLEST_TEXT / SMALL;
/** The room around the plan for the rings and numbers of its cards. */
export const PLAN_MARGIN = 5;
/** The lengths of the list in `overview.css`: what a group, its name and a row take besides lines of text. */
const LIST = { group: 18, region: 21, row: 16, rowLeast: 52, marks: 17, beside: 66, padding: 18 };
/** The size of a name in the list, and the height of its lines. */
const LIST_NAME = { size: 16, line: 19 };
/** Lines break between words, so they are not full. */
const LINE_SHARE = 0.85;
/** If nothing is legible, folding more is worth it only if it makes the text this much larger. */
const GAIN_MIN = 1.08;
/** A plan fills its room up to a rounding error. */
const FITS = 0.9999;

/** The overview that all states share, with its size before it is scaled. */
export interface OverviewLayout extends Size {
  readonly states: readonly Overview[];
  readonly isList: boolean;
  /** The place with the least text size that it keeps. */
  readonly place: Place;
  /** The share of the legible scale at which it fits. */
  readonly share: number;
  /** For each state, the names of what it leaves out. Folded cards count their own. */
  readonly omitted: readonly (readonly string[])[];
  /** The box of the drawing, above the line that says what is not shown. */
  readonly box: Size;
}

/** Returns the cards of a graph as they are in a state. */
export function facesOf(graph: Graph, state: StillState, wording: Wording): Faces {
  return new Faces(graph, { ...wording, ...state, reached: undefined });
}

/** Returns about the height of a list. Its rows have a half for the name, and one for the calls. */
function listHeight(overview: Overview, width: number): number {
  const room = LINE_SHARE * ((width - LIST.beside) / 2 - LIST.padding);
  const rowHeight = ({ card, calls }: Face): number => {
    const name = Math.ceil(textWidth(card.name, LIST_NAME.size, 'bold') / room) * LIST_NAME.line;
    const lines = Math.ceil(textWidth(`→ ${calls.join(', ')}`, SMALLEST_TEXT) / room);
    const status = LIST.marks + lines * SMALLEST_TEXT;
    // A card that is no workload has its name above the rest.
    const text = card.workload ? Math.max(name, status) : LIST_NAME.line + status;
    return Math.max(LIST.rowLeast, LIST.row + text);
  };
  return facesInOrder(overview, false)
    .flatMap(({ name, own }) => [LIST.group, name ? LIST.region : 0, ...own.map(rowHeight)])
    .reduce((sum, height) => sum + height, 0);
}

function layoutOf(
  graph: Graph,
  stills: Stills,
  cut: readonly Application[],
  { host, place }: { readonly host: Host; readonly place: Place },
): OverviewLayout {
  const { wording } = host;
  const { t } = wording;
  const omitted = cut.map((state, i) => [
    ...workloadsOf(state).flatMap(({ key, name }) => (graph.homeOf(key) ? [] : name)),
    ...droppedNames(stills.states[i]!.facts, state),
  ]);
  const box = omitted.flat().length > 0 ? boxAboveNote(host) : host.box;
  const [width, height] = [box.width / legibleScale(place), box.height / legibleScale(place)];
  const margins = 2 * PLAN_MARGIN;
  const room = { width: width - margins, height: height - margins, leastName: NAME_SIZE };
  const plan = layOut(shapeOf(graph, t), room);
  const states = stills.states.map((state) => ({
    graph,
    plan,
    t,
    faces: facesOf(graph, state, wording),
  }));
  const isList = box.width < LIST_BELOW;
  const size = isList
    ? { width, height: Math.max(...states.map((state) => listHeight(state, width))) }
    : { width: plan.width * NAME_SIZE + margins, height: plan.height * NAME_SIZE + margins };
  const share = Math.min(width / size.width, height / size.height);
  return { ...size, states, isList, place, share, omitted, box };
}

/** Returns a place, and if it has large text and cannot scroll also the one in which names have their least size. */
function floorsOf(place: Place): Place[] {
  return place.hasLargeText && !place.scrolls
    ? [place, { ...place, leastText: STAGE.leastName * SMALL }]
    : [place];
}

/** Lays all states out as one overview. If the picture cannot get more room, a slide's text shrinks to its floor, and then cards are folded. */
export function layOutOverview(stills: Stills, host: Host): OverviewLayout {
  const cut = widest(stills);
  let best: OverviewLayout | undefined;
  for (const graph of foldingsOf(stills, cut))
    for (const place of floorsOf(host.place)) {
      const layout = layoutOf(graph, stills, cut, { host, place });
      if (layout.share >= FITS || !host.isFinal) return layout;
      if (!best || layout.share > GAIN_MIN * best.share) best = layout;
    }
  return best!;
}
