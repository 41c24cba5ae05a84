/** An ID has at most 63 characters, and this leaves room for a number. */
const STEM_MAX = 58;

const numbered = (id: string, number: number): string => `${id.slice(0, STEM_MAX)}-${number}`;

/** Returns an ID, with a number if it is taken. */
export function unusedId(id: string, taken: readonly string[]): string {
  let unused = id;
  for (let n = 2; taken.includes(unused); n++) unused = numbered(id, n);
  return unused;
}

/** Returns whether `unusedId` could have made one ID from the other. */
export function isNumberedCopy(copy: string, id: string): boolean {
  const number = Number(/-(\d+)$/.exec(copy)?.[1]);
  return number >= 2 && copy === numbered(id, number);
}
