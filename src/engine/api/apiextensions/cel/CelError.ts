/** A CEL evaluation error. It propagates as a value until it becomes the result. */
export class CelError extends Error {}

/** An error in an expression's source, with its offset. */
export interface CelMistake {
  readonly at: number;
  readonly message: string;
}

/** Thrown for a text that cannot be read. */
export class CelSyntaxError extends Error {
  readonly at: number;

  constructor(message: string, at: number) {
    super(message);
    this.at = at;
  }
}

/** Snippet of a source line with a mark below a column. Wide characters get wide marks. */
function marked(line: string, column: number): string {
  const before = Array.from(line).slice(0, column);
  const dots = before.map((c) => (c.codePointAt(0)! > 0x7f ? '．' : '.')).join('');
  const wide = (Array.from(line)[column]?.codePointAt(0) ?? 0) > 0x7f;
  return `\n | ${line.replaceAll('\t', ' ')}\n | ${dots}${wide ? '＾' : '^'}`;
}

/** Formats errors as cel-go does. Models: cel-go common/errors.go ToDisplayString */
export function shownMistakes(source: string, mistakes: readonly CelMistake[]): string {
  const sorted = [...mistakes].sort((x, y) => x.at - y.at);
  return sorted
    .map(({ at, message }) => {
      const before = source.slice(0, at).split('\n');
      const column = Array.from(before[before.length - 1]!).length;
      const line = source.split('\n')[before.length - 1]!;
      if (source === '') return `ERROR: <input>:1:0: ${message}`;
      const place = `<input>:${before.length}:${column + 1}`;
      return `ERROR: ${place}: ${message}${marked(line, column)}`;
    })
    .join('\n');
}
