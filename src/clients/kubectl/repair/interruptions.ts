import type { Candidate } from './Misfit.ts';
import { blockEnd, indentOf, isItem, lineLabel, linesNear, openLines, shifted } from './outline.ts';
import type { Entry } from './readEntries.ts';

type Lines = readonly string[];

/** Moves a field that was typed between a key and the key's contents. */
export interface Lift {
  readonly edit: Candidate;
  /** The field stays in its column. */
  readonly isAligned: boolean;
}

/** Each costs a parse. */
const LIFTS_MAX = 12;

const isField = ({ readings: [own] }: Entry): boolean => own!.key !== undefined && !own!.hasDash;

/** Returns the ways to lift the field that follows an `owner` above that key, or above one that contains it. */
function lifts(lines: Lines, owner: Entry, [field, ...below]: readonly Entry[]): readonly Lift[] {
  const { at, indent } = field!;
  const last = blockEnd(lines, at);
  const within = below.slice(0, below.findLastIndex((one) => one.at < last) + 2);
  const column = Math.min(...within.map((one) => one.indent).filter((one) => one > owner.indent));
  const ends = within.filter(
    (one) => one.indent === column || (one.indent === owner.indent && isItem(lines[one.at]!)),
  );
  const outer = openLines(lines, owner.at).filter((i) => indentOf(lines[i]!) < owner.indent);
  const places = [owner.at, ...outer].filter(
    (i) => !isItem(lines[i]!) && indentOf(lines[i]!) <= indent,
  );
  return places.flatMap((place) =>
    ends.map(({ at: end }) => {
      const [key, other, above] = [at, owner.at, place].map((i) => lineLabel(lines[i]!));
      const by = indentOf(lines[place]!) - indent;
      const edit: Candidate = {
        code: 'interrupts',
        params: { key: key!, other: other!, above: above!, lines: String(end - at) },
        at: place,
        markedAt: at,
        count: end - place,
        lines: [...shifted(lines.slice(owner.end, end), by), ...lines.slice(place, owner.end)],
      };
      return { edit, isAligned: by === 0 };
    }),
  );
}

/** Returns the edits that let a key's contents follow it again. The field between them has left the key empty, or is near an error. */
export function interruptions(
  lines: Lines,
  entries: readonly Entry[],
  errorLines: readonly number[],
): readonly Lift[] {
  const near = new Set(errorLines.flatMap((at) => linesNear(lines, at)));
  const owners = entries.flatMap((owner, i) => {
    const field = entries[i + 1];
    const isOpen = isField(owner) && owner.readings[0]!.value === '';
    return isOpen && field && isField(field) && (!owner.hasBlock || near.has(field.at)) ? i : [];
  });
  return owners
    .sort((a, b) => Number(entries[a]!.hasBlock) - Number(entries[b]!.hasBlock))
    .slice(0, LIFTS_MAX)
    .flatMap((i) => lifts(lines, entries[i]!, entries.slice(i + 1)))
    .slice(0, LIFTS_MAX);
}
