/** Blanks that YAML does not count as blanks, and characters without any width. */
const ODD_BLANK = /[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/g;
const NO_WIDTH = /[\u200b\u2060\ufeff]/g;

/** Everything before a line's value: indentation, list marks, the key, its colon, blanks. */
const HEAD = /^[\s\u200b\u2060-]*(?:[\w./"'-]+[\s\u200b\u2060]*:[\s\u200b\u2060]*)?/;

const DOUBLE = /[“”„‟]/g;
const SINGLE = /[‘’‚‛]/g;

/** Typographic quotes where a text in quotes begins. */
const QUOTED = /(^|[:[{,]\s*|-\s+)[“”„‟‘’‚‛]/;

/** The line above or below an example in Markdown. */
export const FENCE = /^(?:```|~~~)/;

/** Fixes a copy-and-paste error in one line. Returns the line unchanged if it has none. */
type Mend = (line: string) => string;

const MENDS = {
  fence: (line) => (FENCE.test(line.trimStart()) ? '' : line),
  slashes: (line) => line.replace(/^( *)\/\//, '$1#'),
  tabs: (line) => line.replace(/^[ \t]+/, (lead) => lead.replaceAll('\t', '  ')),
  blanks: (line) =>
    line.replace(HEAD, (head) => head.replace(ODD_BLANK, ' ').replace(NO_WIDTH, '')),
  dashes: (line) => line.replace(/^(\s*)[–—]\s+/, '$1- '),
  quotes: (line) => (QUOTED.test(line) ? line.replace(DOUBLE, '"').replace(SINGLE, "'") : line),
} satisfies Record<string, Mend>;

/** A sort of character that YAML reads differently than it looks. */
export type OddCharacter = keyof typeof MENDS;

/** Marks the lines inside block scalars (`|` or `>`), which are always literal text. */
export function blocks(lines: readonly string[]): readonly boolean[] {
  let parent = -1;
  return lines.map((line) => {
    const indent = line.search(/[^ ]/);
    if (parent >= 0 && (indent < 0 || indent > parent || line.trim() === '')) return true;
    parent = /(^|[:-]\s+)(?:[&!]\S* +)*[|>][-+\d]*\s*(#.*)?$/.test(line) ? indent : -1;
    return false;
  });
}

/** Fixes a line, skipping block scalars and comments preceded only by ordinary blanks. */
function mended(line: string, inBlock: boolean, mend: Mend): string {
  return inBlock || /^[ \t]*#/.test(line) ? line : mend(line);
}

/** Returns each sort of odd character in any YAML file, with its first line, from 1, and all lines without it. */
export function oddCharacters(lines: readonly string[]) {
  const inBlock = blocks(lines);
  return (Object.keys(MENDS) as OddCharacter[]).flatMap((code) => {
    const fixed = lines.map((line, i) => mended(line, inBlock[i]!, MENDS[code]));
    const at = fixed.findIndex((line, i) => line !== lines[i]);
    return at < 0 ? [] : { code, line: at + 1, fixed };
  });
}
