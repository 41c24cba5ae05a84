/** What a terminal keeps of its output. The length bounds lines without end. */
export const KEPT = { lines: 5000, characters: 400_000 };

/** Returns the pieces of a transcript that hold its last lines; the first may be cut. */
export function lastLines<T extends { readonly text: string }>(pieces: readonly T[]): readonly T[] {
  let { lines, characters } = KEPT;
  // An unfinished last line counts too.
  if (pieces.at(-1)?.text.endsWith('\n') === false) lines--;
  for (let i = pieces.length - 1; i >= 0; i--) {
    const piece = pieces[i]!;
    const { text } = piece;
    let from = Math.max(0, text.length - characters);
    for (let at = text.length - 1; at >= from; at--)
      if (text[at] === '\n' && lines-- === 0) from = at + 1;
    if (from > 0) {
      const cut = from < text.length ? [{ ...piece, text: text.slice(from) }] : [];
      return [...cut, ...pieces.slice(i + 1)];
    }
    characters -= text.length;
  }
  return pieces;
}
