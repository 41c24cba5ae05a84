import { baseName } from '../../paths.ts';
import { matchesPattern } from '../../text/patterns.ts';
import type { RegexMatch } from '../../text/Regex.ts';
import { compileRegex, quoteRegex } from '../../text/Regex.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import { walk } from '../files/walk.ts';
import { joinLines, runFilter, splitLines } from '../input.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';

const OPTIONS = `E|extended-regexp F|fixed-strings G P|perl-regexp e|regexp= f|file= i|ignore-case
  v|invert-match w|word-regexp x|line-regexp c|count l|files-with-matches L|files-without-match
  m|max-count= o|only-matching q|quiet|silent s|no-messages h|no-filename H|with-filename
  n|line-number A|after-context= B|before-context= C|context= r|R|recursive a|text
  color|colour? line-buffered include= exclude=`;

interface Search {
  readonly patterns: readonly string[];
  /** Lines read and selected in this file. */
  line: number;
  count: number;
  /** The number of the last printed line: 0 before the first one, -1 in an earlier file. */
  printed: number;
  before: readonly string[];
  after: number;
  found: boolean;
}

/** Returns a function that finds the matches in a line; only the first, where that is enough. */
function matcher(
  name: string,
  o: Options,
  patterns: readonly string[],
): (line: string) => RegexMatch[] {
  const isFixed = o.has('F') || name === 'fgrep';
  const syntax = o.has('P')
    ? 'perl'
    : isFixed || o.has('E') || name === 'egrep'
      ? 'extended'
      : 'basic';
  const regexes = patterns.map((p) =>
    compileRegex(isFixed ? quoteRegex(p) : p, syntax, o.has('i')),
  );
  const [words, whole, only] = [o.has('w'), o.has('x'), o.has('o')];
  return (line) =>
    regexes
      .flatMap((regex) => (words || only ? regex.all(line) : (regex.exec(line) ?? [])))
      .filter((m) => !whole || m.end - m.start === line.length)
      .filter((m) => !words || !/\w/.test((line[m.start - 1] ?? '') + (line[m.end] ?? '')))
      .sort((a, b) => a.start - b.start);
}

function filesBelow(c: ToolContext, o: Options, roots: readonly string[]): readonly string[] {
  const fits = (option: string, path: string): boolean =>
    o.values(option).some((pattern) => matchesPattern(pattern, baseName(path)));
  const paths = (roots.length > 0 ? roots : ['.']).flatMap((root) => {
    if (!c.files.find(`${root}/`)) return root;
    const files = walk(c, root.replace(/\/?$/, '/')).filter((e) => e.node.kind === 'file');
    return files.map((e) => (roots.length > 0 ? e.path : e.path.slice(2)));
  });
  const kept = paths.filter(
    (p) => (!o.has('include') || fits('include', p)) && !fits('exclude', p),
  );
  return kept.length > 0 ? kept : ['/dev/null'];
}

/** Searches more lines of a file. Returns whether the rest of the file is not needed. */
function search(
  c: ToolContext,
  o: Options,
  s: Search,
  [label, text]: readonly [string, string],
): boolean {
  const find = matcher(c.name, o, s.patterns);
  const [before, after] = [o.number('B', o.number('C', 0)), o.number('A', o.number('C', 0))];
  const stopsAtFirst = o.has('q') || o.has('l') || o.has('L');
  const limit = stopsAtFirst ? 1 : o.number('m', Infinity);
  const [isInverted, isSilent] = [o.has('v'), stopsAtFirst || o.has('c')];
  const output: string[] = [];
  const print = (line: string, number: number, mark: string): void => {
    if (before + after > 0 && s.printed !== 0 && number > s.printed + 1) output.push('--');
    s.printed = number;
    output.push(`${label && label + mark}${o.has('n') ? number + mark : ''}${line}`);
  };
  for (const line of splitLines(c, text)) {
    if (s.count >= limit && s.after === 0) break;
    c.spend(s.patterns.length * (1 + (line.length >> 5)));
    s.line++;
    const matches = find(line);
    if (s.count < limit && matches.length > 0 !== isInverted) {
      s.count++;
      s.found = true;
      if (isSilent) continue;
      for (const [i, old] of s.before.entries()) print(old, s.line - s.before.length + i, '-');
      const parts = o.has('o') ? matches.map((m) => m.groups[0]!).filter(Boolean) : [line];
      for (const part of parts) print(part, s.line, ':');
      [s.before, s.after] = [[], after];
    } else if (s.after > 0) {
      s.after--;
      print(line, s.line, '-');
    } else if (before > 0) s.before = [...s.before, line].slice(-before);
  }
  c.out(joinLines(output));
  return s.count >= limit && s.after === 0;
}

/** `grep`, `egrep` and `fgrep`. */
export const grep: Tool = (c) => {
  const isValue = (i: number): boolean => /^(--|-\w*e)$/.test(c.args[i - 1] ?? '');
  const args = c.args.map((a, i) => (isValue(i) ? a : a.replace(/^-(\d+)$/, '-C$1')));
  const o = parseOptions(args, OPTIONS);
  if (o.value('color') === 'always') throw new NotModelled('option --color=always');
  const operands = [...o.operands];
  if (!o.has('e') && !o.has('f') && operands.length === 0) {
    throw new ToolError('usage: grep [OPTION]... PATTERNS [FILE]...', 2);
  }
  const given = o.has('e') || o.has('f') ? o.values('e') : [operands.shift()!];
  const listed = c.state ? [] : o.values('f').flatMap((f) => splitLines(c, c.files.read(f)));
  const patterns = [...given.flatMap((p) => p.split('\n')), ...listed];
  const isDeep = o.has('r') && c.files.find(operands[0] ?? '.')?.kind === 'directory';
  const isNamed = o.has('H') || (!o.has('h') && (operands.length > 1 || isDeep));
  const shown = (name: string): string => (name === '-' ? '(standard input)' : name);
  const fresh = { line: 0, count: 0, before: [], after: 0 };
  return runFilter<Search>(c, {
    names: o.has('r') && !c.state ? filesBelow(c, o, operands) : operands,
    initial: { ...fresh, patterns, printed: 0, found: false },
    byLine: true,
    failure: (name) => (o.has('s') ? undefined : name),
    text: (s, text, name) => search(c, o, s, [isNamed ? shown(name) : '', text]),
    end: (s, name) => {
      if (o.has(s.count > 0 ? 'l' : 'L')) c.out(`${shown(name)}\n`);
      else if (o.has('c') && !o.has('q')) c.out(`${isNamed ? `${shown(name)}:` : ''}${s.count}\n`);
      Object.assign(s, fresh, { printed: s.printed === 0 ? 0 : -1 });
    },
    exitCode: (s, failed) => (failed && !(s.found && o.has('q')) ? 2 : s.found ? 0 : 1),
  });
};
