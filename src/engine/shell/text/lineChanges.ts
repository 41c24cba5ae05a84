/** Lines `a1…a2` of the old text became lines `b1…b2` of the new one. */
export interface Change {
  a1: number;
  a2: number;
  b1: number;
  b2: number;
}

/** A line of a comparison, and how many lines of each text precede it. */
export interface LineEdit {
  readonly mark: ' ' | '-' | '+';
  readonly a: number;
  readonly b: number;
}

type Lines = readonly string[];

/** `reach[removed][added]`: how far down the old text so many edits come. */
type Reach = readonly (readonly number[])[];

/**
 * Returns the shortest edit script, with pure insertions and deletions as far down as possible.
 * Time and memory grow with the square of the edits, and at most with the product of the lengths.
 * Models: GNU diffutils, with the plain form of Myers' algorithm
 */
export function lineChanges(a: Lines, b: Lines): readonly Change[] {
  return shifted(changesOf(a, b), a, b);
}

/** Returns every line of both texts as kept, removed or added. */
export function lineEdits(old: Lines, now: Lines): readonly LineEdit[] {
  const out: LineEdit[] = [];
  let a = 0;
  let b = 0;
  for (const c of lineChanges(old, now)) {
    while (a < c.a1) out.push({ mark: ' ', a: a++, b: b++ });
    while (a < c.a2) out.push({ mark: '-', a: a++, b });
    while (b < c.b2) out.push({ mark: '+', a, b: b++ });
  }
  while (a < old.length) out.push({ mark: ' ', a: a++, b: b++ });
  return out;
}

/** Whether the last of these edits is an added line. */
function endsByAdding(reach: Reach, removed: number, added: number): boolean {
  if (removed === 0 || added === 0) return removed === 0;
  return reach[removed - 1]![added]! < reach[removed]![added - 1]!;
}

/** Tries more and more edits, until some reach the end of both texts. */
function search(a: Lines, b: Lines): { reach: Reach; removed: number; added: number } {
  const reach: number[][] = [];
  for (let edits = 0; ; edits++) {
    const most = Math.min(edits, a.length);
    for (let removed = Math.max(0, edits - b.length); removed <= most; removed++) {
      const added = edits - removed;
      const row = (reach[removed] ??= []);
      const ahead = added - removed;
      const isAdded = endsByAdding(reach, removed, added);
      let x = isAdded ? (row.at(-1) ?? 0) : reach[removed - 1]![added]! + 1;
      while (x < a.length && x + ahead < b.length && a[x] === b[x + ahead]) x++;
      row.push(x);
      if (x >= a.length && x + ahead >= b.length) return { reach, removed, added };
    }
  }
}

/** Follows the edits back from the end; the last change comes first. */
function changesOf(a: Lines, b: Lines): readonly Change[] {
  const end = search(a, b);
  const out: Change[] = [];
  for (let { removed, added } = end; removed + added > 0;) {
    const isAdded = endsByAdding(end.reach, removed, added);
    if (isAdded) added--;
    else removed--;
    const a1 = end.reach[removed]![added]!;
    const b1 = a1 + added - removed;
    const edit = { a1, a2: isAdded ? a1 : a1 + 1, b1, b2: isAdded ? b1 + 1 : b1 };
    const later = out.at(-1);
    if (later?.a1 === edit.a2 && later.b1 === edit.b2) Object.assign(later, { a1, b1 });
    else out.push(edit);
  }
  return out;
}

/**
 * Shifts pure insertions and deletions down over equal lines and merges those that touch. Takes the
 * last change first.
 */
function shifted(changes: readonly Change[], a: Lines, b: Lines): readonly Change[] {
  const out: Change[] = [];
  for (const later of changes) {
    const c = { ...later };
    const next = out.at(-1);
    const pure = c.a1 === c.a2 || c.b1 === c.b2;
    const end = !pure ? c.a2 : next ? next.a1 : a.length;
    const [text, from, to] =
      c.a1 === c.a2 ? ([b, 'b1', 'b2'] as const) : ([a, 'a1', 'a2'] as const);
    while (c.a2 < end && text[c[from]] === text[c[to]]) {
      c.a1++;
      c.a2++;
      c.b1++;
      c.b2++;
    }
    if (next?.a1 === c.a2) out[out.length - 1] = { a1: c.a1, a2: next.a2, b1: c.b1, b2: next.b2 };
    else out.push(c);
  }
  return out.reverse();
}
