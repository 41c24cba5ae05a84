/** A line of YAML in the parts that have a colour of their own; joined, they are the line. */
export interface LineParts {
  readonly lead: string;
  readonly key: string;
  readonly rest: string;
  readonly comment: string;
}

const LEAD_AND_KEY = /^((?:\s|- )*)(?:([^\s#:"'[{][^#:]*|"[^"]*")(?=:(?:\s|$)))?/;
const QUOTED_OR_COMMENT = /"[^"]*"|'[^']*'|(?<!\S)(#.*)/g;

/** Splits a line for a text that is coloured without a parser. */
export function lineParts(line: string): LineParts {
  const [head, lead = '', key = ''] = LEAD_AND_KEY.exec(line)!;
  const tail = line.slice(head.length);
  const at = [...tail.matchAll(QUOTED_OR_COMMENT)].find((m) => m[1])?.index ?? tail.length;
  return { lead, key, rest: tail.slice(0, at), comment: tail.slice(at) };
}
