import type { UsersMark } from '../../../protocol/users.ts';
import { textWidth } from '../../base/kit/textWidth.ts';

/** Marks that are drawn as one pole, px. */
export interface Flag {
  readonly x: number;
  readonly isOwn: boolean;
  /** The first is the one that the pole stands for. */
  readonly marks: readonly UsersMark[];
  /** Is absent if there is no room for words. */
  readonly label?: { readonly text: string; readonly left: number; readonly width: number };
}

interface Row {
  /** Labels lie between 0 and this. */
  readonly width: number;
  /** The size of their text. */
  readonly text: number;
  readonly xOf: (at: number) => number;
  readonly textOf: (mark: UsersMark) => string;
  /** The mark that the headline names. */
  readonly cause: UsersMark | undefined;
}

/** In units of the text: the least distance of two poles, a label's padding, and the gap between labels. */
export const POLE_WIDTH = 1;
const PADDING = 1.2;
const GAP = 0.25;

/** These say least, so they give up their words first. */
const MINOR = new Set<UsersMark['kind']>(['start', 'stop', 'endpoints', 'ready']);

function merged(marks: readonly UsersMark[], { xOf, text }: Row): Flag[] {
  const flags: Flag[] = [];
  const isNear = (flag: Flag, x: number): boolean => Math.abs(flag.x - x) < POLE_WIDTH * text;
  // The user's own marks get their poles first, so that those stand at the exact moment.
  for (const mark of [...marks.filter((m) => m.isOwn), ...marks.filter((m) => !m.isOwn)]) {
    const x = xOf(mark.at);
    const index = flags.findIndex((flag) => isNear(flag, x));
    if (index < 0) flags.push({ x, isOwn: mark.isOwn, marks: [mark] });
    else flags[index] = { ...flags[index]!, marks: [...flags[index]!.marks, mark] };
  }
  return flags.sort((a, b) => a.x - b.x);
}

/** Returns the texts that a flag may have, from the fullest to the shortest. */
function textsOf({ marks, isOwn }: Flag, { textOf }: Row): readonly string[] {
  // Of the user's actions, the newest explains what is happening.
  const told = marks.filter((mark) => mark.isOwn === isOwn);
  const ranked = isOwn ? told.toReversed() : told;
  const major = ranked.filter(({ kind }) => !MINOR.has(kind));
  const all = [...new Set([...major, ...ranked].map(textOf))];
  const inOrder = [...new Set(told.map(textOf))].filter((text) => all.indexOf(text) < 2);
  return [inOrder.join(', '), all[0]!];
}

/** Returns the flags of some marks. No two poles or labels overlap, and the user's own keep their words longest. */
export function placeFlags(marks: readonly UsersMark[], row: Row): readonly Flag[] {
  const { width, text, cause } = row;
  const flags = merged(marks, row);
  const rank = ({ isOwn, marks: own }: Flag): number => {
    const isMinor = own.every((mark) => mark.isOwn !== isOwn || MINOR.has(mark.kind));
    if (isOwn && !isMinor) return 0;
    return own.some(({ at }) => at === cause?.at) ? 1 : 2 + 2 * Number(isMinor) + Number(!isOwn);
  };
  const labels = new Map<Flag, NonNullable<Flag['label']>>();
  const isFree = (left: number, right: number): boolean =>
    left >= 0 &&
    right <= width &&
    [...labels.values()].every(
      (l) => right + GAP * text <= l.left || left >= l.left + l.width + GAP * text,
    );
  for (const flag of flags.toSorted((a, b) => rank(a) - rank(b) || b.x - a.x)) {
    const others = flags.filter((other) => other !== flag && !labels.has(other));
    const places = textsOf(flag, row).flatMap((words) => {
      const own = Math.ceil(textWidth(words, text) + PADDING * text);
      const lefts = [flag.x - 1, flag.x + 1 - own, Math.min(flag.x, width - own), 0];
      return lefts
        .filter((left) => left <= flag.x && left + own >= flag.x)
        .map((left) => ({ text: words, left, width: own }));
    });
    // A label that lies over another pole takes that one's words, and seems to belong to it.
    const covered = ({ left, width: own }: (typeof places)[number]): number =>
      others
        .filter(({ x }) => x >= left && x <= left + own)
        .reduce((sum, other) => sum + 6 - rank(other), 0);
    const [best] = places
      .filter((place) => isFree(place.left, place.left + place.width))
      .sort((a, b) => covered(a) - covered(b));
    if (best) labels.set(flag, best);
  }
  return flags.map((flag) => (labels.has(flag) ? { ...flag, label: labels.get(flag)! } : flag));
}
