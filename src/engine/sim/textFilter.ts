/** The input and arguments of a line filter. */
export interface FilterInput {
  readonly args: readonly string[];
  readonly stdin: string;
  /** Text of a file; undefined: there is none. */
  readonly read: (name: string) => string | undefined;
}

/** A filter's output and exit code. */
export interface Filtered {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
}

type Filter = (input: FilterInput) => Filtered;

/** A file that is missing. */
class Missing extends Error {}

function linesOf({ stdin, read }: FilterInput, files: readonly string[]): readonly string[] {
  const texts = files.map((f) => {
    const text = read(f);
    if (text === undefined) throw new Missing(`${f}: No such file or directory`);
    return text;
  });
  const text = files.length === 0 ? stdin : texts.join('');
  return text === '' ? [] : text.replace(/\n$/, '').split('\n');
}

function said(lines: readonly string[], code = 0): Filtered {
  return { stdout: lines.map((l) => `${l}\n`).join(''), stderr: '', code };
}

function isOption(word: string): boolean {
  return word.startsWith('-') && word !== '-';
}

/** `-n 5`, `-n5` or `-5`: the number, and the words that are left. */
function counted(args: readonly string[]): readonly [number, readonly string[]] {
  const at = args.findIndex((a) => /^-n?\d*$/.test(a) && a !== '-');
  if (at < 0) return [10, args];
  const own = /\d+/.exec(args[at]!)?.[0];
  const rest = args.filter((_, i) => i !== at && (own !== undefined || i !== at + 1));
  return [Number(own ?? args[at + 1]), rest];
}

const grep: Filter = (input) => {
  const options = input.args.filter(isOption).join('');
  const [pattern = '', ...files] = input.args.filter((a) => !isOption(a));
  let wanted: RegExp;
  try {
    wanted = new RegExp(pattern, options.includes('i') ? 'i' : '');
  } catch {
    return { stdout: '', stderr: `grep: bad regex '${pattern}'\n`, code: 2 };
  }
  const found = linesOf(input, files).filter((l) => wanted.test(l) !== options.includes('v'));
  const code = found.length > 0 ? 0 : 1;
  if (options.includes('c')) return said([String(found.length)], code);
  return options.includes('q') ? said([], code) : said(found, code);
};

const wc: Filter = (input) => {
  const files = input.args.filter((a) => !isOption(a));
  const lines = linesOf(input, files);
  const words = lines.flatMap((l) => l.split(/\s+/).filter((w) => w !== ''));
  const all = [lines.length, words.length, lines.reduce((n, l) => n + l.length + 1, 0)];
  const chosen = all.filter((_, i) => input.args.includes(['-l', '-w', '-c'][i]!));
  return said([[...(chosen.length > 0 ? chosen : all), ...files].join(' ')]);
};

const sort: Filter = (input) => {
  const sorted = [
    ...linesOf(
      input,
      input.args.filter((a) => !isOption(a)),
    ),
  ].sort();
  return said(input.args.some((a) => /^-\w*r/.test(a)) ? sorted.reverse() : sorted);
};

/** Programs that pass on some of the lines that they read. */
const FILTERS: Readonly<Record<string, Filter>> = {
  grep,
  wc,
  sort,
  head: (input) => {
    const [n, files] = counted(input.args);
    return said(linesOf(input, files).slice(0, n));
  },
  tail: (input) => {
    const [n, files] = counted(input.args);
    return said(n === 0 ? [] : linesOf(input, files).slice(-n));
  },
};

export const FILTER_NAMES: readonly string[] = Object.keys(FILTERS);

/** Runs `grep`, `head`, `tail`, `wc` or `sort` with their most used options. */
export function textFilter(name: string, input: FilterInput): Filtered {
  try {
    return FILTERS[name]!(input);
  } catch (e) {
    if (!(e instanceof Missing)) throw e;
    return { stdout: '', stderr: `${name}: ${e.message}\n`, code: 1 };
  }
}
