/** A line of YAML in the parts that have a colour of their own; joined, they are the line. */
export interface LineParts {
  readonly lead: string;
  readonly key: string;
  readonly rest: string;
  readonly comment: string;
}

/** A line's indentation and list markers. */
export const YAML_LEAD = /^(?:\s|- )*/;
/** The pattern of the `|` or `>` that begins a block scalar. */
export const BLOCK_SCALAR = String.raw`[|>][-+\d]*`;
/** A key with its colon. */
export const YAML_KEY = /^(?:"[^"]*"|'[^']*'|(?!- )[^\s#"'[{](?:(?!:\s| #).)*):(?!\S)/;
const QUOTED_OR_COMMENT = /"[^"]*"|'[^']*'|(?<!\S)(#.*)/g;

/** Splits a line without a parser, so it may be unfinished. */
export function lineParts(line: string): LineParts {
  const [lead] = YAML_LEAD.exec(line)!;
  const key = YAML_KEY.exec(line.slice(lead.length))?.[0].slice(0, -1) ?? '';
  const tail = line.slice(lead.length + key.length);
  const at = [...tail.matchAll(QUOTED_OR_COMMENT)].find((m) => m[1])?.index ?? tail.length;
  return { lead, key, rest: tail.slice(0, at), comment: tail.slice(at) };
}
