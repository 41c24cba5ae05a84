import { BLOCK_SCALAR, YAML_KEY } from '../../../../clients/kubectl/manifest/lineParts.ts';

/** After a line that matches `beforeText`, the next one is indented by `spaces` more. */
interface IndentRule {
  readonly beforeText: RegExp;
  readonly spaces: number;
}

/** The spaces of one level of indentation. */
export const LEVEL = 2;

/** The widths of the dashes before a key: none, `- `, and so on up to three nested lists. */
const DASH_WIDTHS = [0, 2, 3, 4, 6];

const KEY = YAML_KEY.source.replace('^', '');
const ANCHOR = String.raw`(?: +&\S+)?`;
const END = String.raw`(?: +#.*| *)$`;

function rulesAfterDashes(width: number): IndentRule[] {
  const dashes = width === 0 ? '' : `-[- ]{${width - 2}} `;
  const rule = (rest: string, spaces: number): IndentRule => ({
    beforeText: new RegExp(`^ *${dashes}${rest}`),
    spaces,
  });
  return [
    rule(`${KEY}${ANCHOR}(?: +${BLOCK_SCALAR})?${END}`, width + LEVEL),
    rule(`(?!- | )[^#]*[[{]${END}`, width + LEVEL),
    rule(`(?:${KEY} |${BLOCK_SCALAR}${END})`, width),
  ];
}

/** Where Enter puts the caret in YAML. The first matching rule applies; without one, the indentation stays. */
export const INDENT_RULES: readonly IndentRule[] = DASH_WIDTHS.flatMap(rulesAfterDashes).filter(
  ({ spaces }) => spaces > 0,
);

/** Returns the number of spaces that begin the line after this one. */
export function indentAfter(line: string): number {
  const more = INDENT_RULES.find(({ beforeText }) => beforeText.test(line))?.spaces ?? 0;
  return line.search(/[^ ]|$/) + more;
}
