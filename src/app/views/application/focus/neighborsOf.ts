import { textWidth } from '../../../base/kit/textWidth.ts';
import { nameInKey, namespaceInKey } from '../diagram/layout/keys.ts';
import type { Face, Faces, ShownState } from '../overview/faces.ts';
import type { Card, Graph, Link } from '../overview/Graph.ts';
import { BROWSER } from '../Places.ts';
import type { Focus } from './Focus.ts';

/** The size of a neighbor's name and of a call's label, in the px of the detailed drawing. */
export const NAME_PX = 14;
export const LABEL_PX = 12;
/** The room of the curves between the subject and a side, and that beside a label. */
export const CURVE_W = 50;
const BESIDE_LABEL = 14;
/** What the subject needs between the sides. */
export const SUBJECT_W = 440;
/** The height from which a row of cards fits below the subject. */
const BELOW_FROM = 520;
/** Further neighbors of a side are counted. */
const SIDE_MAX = 5;

export interface Neighbor {
  readonly face: Face;
  readonly link?: Link | undefined;
  /** The variable or the file that names the call, or ''. */
  readonly label: string;
  /** It is called by the subject, and calls it too. */
  readonly isMutual?: boolean;
}

export interface Side {
  readonly shown: readonly Neighbor[];
  /** Counts the others, or is ''. */
  readonly more: string;
  /** The width of its cards, and that of its labels. */
  readonly cardsW: number;
  readonly labelsW: number;
}

/** The cards around a detailed drawing. */
export interface Neighbors {
  readonly callers: Side;
  readonly called: Side;
  /** Cards without lines: folded Namespaces, or the neighbors if the sides have no room. */
  readonly below: readonly Face[];
}

/** A graph in the state that is drawn. */
interface Drawn {
  readonly graph: Graph;
  readonly faces: Faces;
  readonly state: Pick<ShownState, 't'>;
}

const NO_SIDE: Side = { shown: [], more: '', cardsW: 0, labelsW: 0 };

/** A card's disc and the tip before it need this beside the card. */
export const DISC_W = 20;

const widthOf = ({ shown, cardsW, labelsW }: Side): number =>
  shown[0] ? DISC_W + cardsW + labelsW + CURVE_W : 0;

export const sidesWidth = ({ callers, called }: Neighbors): number =>
  widthOf(callers) + widthOf(called);

/** Returns all cards around a detailed drawing. */
export function cardsAround({ callers, called, below }: Neighbors): Card[] {
  const beside = [...callers.shown, ...called.shown].map(({ face }) => face);
  return [...beside, ...below].map(({ card }) => card);
}

/** Returns the links of the cards that a focus shows on each side. Those with problems are the last to be left out. */
function linksAround({ graph, faces }: Drawn, { stack }: Focus) {
  const isEntrance = stack?.cards[0]!.form === 'entrance';
  const leaving = faces.links.filter(
    // The detailed drawing has its own loose ends.
    ({ from, to }) =>
      stack &&
      graph.homeOf(from)?.stack.id === stack.id &&
      (isEntrance || graph.homeOf(to)!.card.form !== 'missing'),
  );
  const called = new Map(leaving.map((link) => [link.to, link]));
  const entering = faces.links.filter(({ from, to }) => to === stack?.id && from !== BROWSER);
  const callers = new Map(entering.map((link) => [link.from, link]));
  const side = (all: readonly (readonly [string, Link])[]) => {
    const troubled = (key: string): number =>
      Number(all.length > SIDE_MAX && faces.hasProblem(key));
    const shown = all.toSorted(([a], [b]) => troubled(b) - troubled(a)).slice(0, SIDE_MAX);
    return { shown: new Map(shown), more: all.length - shown.length };
  };
  return {
    called: side([...called]),
    callers: side([...callers].filter(([key]) => !called.has(key))),
    mutual: callers,
  };
}

/** Returns the cards around a focus, or those of the folded Namespaces without one. `width` is the most that the drawing may have. */
export function neighborsOf(
  drawn: Drawn,
  focus: Focus | undefined,
  width: number,
  height = Infinity,
): Neighbors {
  const {
    graph,
    faces,
    state: { t },
  } = drawn;
  const none = { callers: NO_SIDE, called: NO_SIDE };
  if (!focus)
    return {
      ...none,
      below: graph.cards.flatMap(({ key, totals }) => (totals && faces.of(key)) ?? []),
    };
  const links = linksAround(drawn, focus);
  const sideOf = (name: 'callers' | 'called', hasLabels: boolean): Side => {
    const shown = [...links[name].shown].flatMap(([key, link]): Neighbor | [] => {
      const namespace = namespaceInKey(key);
      const isForeign =
        namespace !== namespaceInKey(focus.key) && graph.homeOf(key)!.card.form === 'workload';
      const face = faces.of(key, isForeign ? t('in', { namespace }) : '');
      const label = hasLabels ? nameInKey(link.call.namedIn ?? '') : '';
      return face
        ? { face, link, label, isMutual: name === 'called' && links.mutual.has(key) }
        : [];
    });
    const labels = shown.map(({ label }) =>
      label ? textWidth(label, LABEL_PX, 'mono') + BESIDE_LABEL : 0,
    );
    const { more } = links[name];
    return {
      shown,
      more: more > 0 ? t('more', { n: more }) : '',
      cardsW: Math.max(0, ...shown.map(({ face }) => face.w * NAME_PX)),
      labelsW: Math.max(0, ...labels),
    };
  };
  // The note above a Service names the variable of its first caller, so those labels go first.
  for (const [left, right] of [
    [links.callers.shown.size > 1, true],
    [false, true],
    [false, false],
  ] as const) {
    const sides = { callers: sideOf('callers', left), called: sideOf('called', right), below: [] };
    if (SUBJECT_W + sidesWidth(sides) <= width) return sides;
  }
  // In a low room the subject needs all of the height, so one side stays at most.
  if (height < BELOW_FROM) {
    const sides = (['callers', 'called'] as const).map((name) => ({
      ...none,
      [name]: sideOf(name, false),
      below: [],
    }));
    const fits = (one: Neighbors): boolean =>
      sidesWidth(one) > 0 && SUBJECT_W + sidesWidth(one) <= width;
    return sides.find(fits) ?? { ...none, below: [] };
  }
  const below = (['callers', 'called'] as const).flatMap((name) =>
    [...links[name].shown.keys()].flatMap((key) => faces.of(key, t(`neighbor.${name}`)) ?? []),
  );
  return { ...none, below };
}
