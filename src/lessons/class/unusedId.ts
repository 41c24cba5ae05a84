/** An ID has at most 63 characters, and this leaves room for a number. */
const STEM_MAX = 58;

/** Returns an ID, with a number if it is taken. */
export function unusedId(id: string, taken: readonly string[]): string {
  let unused = id;
  for (let n = 2; taken.includes(unused); n++) unused = `${id.slice(0, STEM_MAX)}-${n}`;
  return unused;
}
