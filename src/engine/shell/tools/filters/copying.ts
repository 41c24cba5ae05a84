import { byteLength } from '../../../go/bytes.ts';
import type { Tool } from '../../Tool.ts';
import { attempt, BUSY, isEndless, joinLines, runFilter, splitLines } from '../input.ts';
import { parseOptions } from '../options.ts';

function visible(char: string): string {
  const code = char.charCodeAt(0);
  return code < 32 || code === 127 ? `^${String.fromCharCode(code ^ 64)}` : char;
}

const cat: Tool = (c) => {
  const o = parseOptions(c.args, 'n|number b s A|show-all e E t T v u');
  if (isEndless(o.operands[0]) && c.discardsOutput()) return BUSY;
  const any = (letters: string): boolean => o.given.some(([name]) => letters.includes(name));
  const decorate = (s: { number: number; last: string }, line: string): string => {
    if (any('s') && line === '\n' && s.last === line) return '';
    s.last = line;
    const isNumbered = any('b') ? line !== '\n' : any('n');
    const text = line.replace(/[^ -~]/g, (char) => {
      if (char === '\n') return any('AeE') ? '$\n' : char;
      return any(char === '\t' ? 'AtT' : 'Aetv') ? visible(char) : char;
    });
    return isNumbered ? `${String(++s.number).padStart(6)}\t${text}` : text;
  };
  const byLine = o.given.length > 0;
  return runFilter(c, {
    names: o.operands,
    initial: { number: 0, last: '' },
    byLine,
    failure: (name) =>
      c.busybox ? (c.files.find(`${name}/`) ? 'read error' : `can't open '${name}'`) : name,
    text: (s, text) => c.out(byLine ? text.replace(/[^\n]+\n?|\n/g, (l) => decorate(s, l)) : text),
  });
};

const nl: Tool = (c) => {
  const o = parseOptions(c.args, 'b= s= w= v=');
  const [width, separator] = [Math.min(o.number('w', 6), 100), o.value('s') ?? '\t'];
  return runFilter(c, {
    names: o.operands,
    initial: { next: o.number('v', 1) },
    byLine: true,
    text: (s, text) => {
      const number = (line: string): string =>
        line === '' && o.value('b') !== 'a'
          ? ' '.repeat(width + separator.length)
          : String(s.next++).padStart(width) + separator + line;
      c.out(joinLines(splitLines(c, text).map(number)));
    },
  });
};

const tee: Tool<readonly string[]> = (c) => {
  const o = parseOptions(c.args, 'a|append');
  c.state ??= o.operands.filter((name) =>
    attempt(c, name, () => (o.has('a') ? c.files.append(name, '') : c.files.write(name, ''))),
  );
  const text = c.read();
  if (text === undefined) return c.state.length === o.operands.length ? 0 : 1;
  c.out(text);
  if (text !== '') for (const name of c.state) c.files.append(name, text);
  return { input: 'some' };
};

const COUNTS = ['l', 'w', 'm', 'c'] as const;
const NO_COUNTS = { l: 0, w: 0, m: 0, c: 0, inWord: false };

const wc: Tool = (c) => {
  const o = parseOptions(c.args, 'l|lines w|words m|chars c|bytes');
  const wanted = COUNTS.filter((key) => (o.given.length > 0 ? o.has(key) : key !== 'm'));
  const rows: readonly (typeof NO_COUNTS & { name: string })[] = [];
  return runFilter(c, {
    names: o.operands,
    initial: { ...NO_COUNTS, rows },
    text: (s, text) => {
      if (wanted.includes('l')) s.l += text.split('\n').length - 1;
      if (wanted.includes('m')) s.m += Array.from(text).length;
      if (wanted.includes('w')) {
        s.w += (text.match(/\S+/g)?.length ?? 0) - Number(s.inWord && /^\S/.test(text));
      }
      s.c += byteLength(text);
      s.inWord = /\S/.test(text.at(-1)!);
    },
    end: (s, name) => {
      const { rows: earlier, ...counts } = s;
      Object.assign(s, NO_COUNTS, { rows: [...earlier, { ...counts, name }] });
    },
    exitCode: (s, failed) => {
      const total = { ...NO_COUNTS, name: 'total' };
      for (const row of s.rows) for (const key of COUNTS) total[key] += row[key];
      const files = o.operands.length;
      const padded = c.busybox ? 9 : files === 0 ? 7 : String(total.c).length;
      const width = wanted.length === 1 && files <= 1 ? 0 : padded;
      for (const row of files > 1 ? [...s.rows, total] : s.rows) {
        const cells = wanted.map((key) => String(row[key]).padStart(width));
        c.out(`${cells.join(' ')}${files > 0 ? ` ${row.name}` : ''}\n`);
      }
      return failed ? 1 : 0;
    },
  });
};

/** A pager prints everything: the terminal scrolls. */
const pager: Tool = (c) => {
  const names = parseOptions(c.args, 'R r F X').operands;
  return runFilter(c, { names, initial: {}, text: (_, text) => c.out(text) });
};

/** Tools that copy or count their input. */
export const COPYING_TOOLS: Readonly<Record<string, Tool>> = {
  cat,
  nl,
  tee,
  wc,
  less: pager,
  more: pager,
};
