/** The widths of the letters from space to tilde in the page's font, in hundredths of an em. */
const WIDTHS = {
  sans: numbers(`25 27 38 60 60 85 61 20 34 33 48 63 26 45 25 33 62 62 62 62 62 62 62 62 62 62 25 25 62 63 62 48
    88 64 62 69 68 57 56 71 71 24 51 62 53 85 72 72 61 72 61 60 61 71 65 92 61 63 59 34 33 35 44 42
    47 53 59 53 59 55 34 58 57 22 22 52 22 84 56 57 58 58 35 50 34 56 53 78 51 53 51 34 31 34 62`),
  bold: numbers(`23 30 38 62 63 96 65 20 39 38 54 66 29 45 28 37 66 66 66 66 66 66 66 66 66 66 28 28 65 66 65 53
    88 72 63 73 70 59 56 74 72 27 55 66 55 89 71 76 62 76 63 63 64 71 72 100 69 69 64 39 37 39 46 46
    48 56 61 56 62 57 37 61 61 26 26 56 26 88 60 58 61 61 39 54 37 60 56 82 55 56 54 40 36 39 65`),
};

function numbers(list: string): number[] {
  return list.split(/\s+/).map(Number);
}

export type Font = 'sans' | 'bold' | 'mono';

/** The first letter of the tables. */
const SPACE = 32;

function letterWidth(letter: string, font: Font): number {
  // Hangul takes two cells of the monospaced font, and is about as wide as an M in the others.
  if (font === 'mono') return letter > '\u3000' ? 100 : 50;
  return WIDTHS[font][letter.codePointAt(0)! - SPACE] ?? ('·’'.includes(letter) ? 28 : 88);
}

/** Returns the width of a text in the units of its size. It comes from a table, so layouts need no DOM. */
export function textWidth(text: string, size: number, font: Font = 'bold'): number {
  let width = 0;
  for (const letter of text) width += letterWidth(letter, font);
  return (width * size) / 100;
}
