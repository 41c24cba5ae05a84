import type { Files } from '../Files.ts';
import { ACCESS } from '../Files.ts';
import { checkCount } from '../limits.ts';
import { NotModelled } from '../ToolError.ts';
import { compileRegex, quoteRegex } from './Regex.ts';

const TOKEN = /\\[^]|\[[!^]?\]?(?:\[:\w+:\]|\\[^]|[^\]\\[]|\[(?!:\w+:\])){0,200}\]|[?*+@!]\(|[^]/g;

/** Returns a pattern that matches exactly this text. */
export function quotePattern(text: string): string {
  return text.replace(/[\\*?[\]()|]/g, '\\$&');
}

const unquote = (pattern: string): string => pattern.replace(/\\([^])/g, '$1');

/** Returns whether a pattern can match more than one text. */
export function hasWildcards(pattern: string): boolean {
  return /[*?]|\[[^]{1,200}\]|[+@!]\(/.test(pattern.replace(/\\[^]/g, '_'));
}

function bracket(token: string): string {
  const [, negation, inside = ''] = /^\[([!^]?)([^]*)\]$/.exec(token)!;
  if (inside === '') return quoteRegex(token);
  const close = inside.includes('\\]') ? ']' : '';
  const members = inside
    .replace(/\\([^])/g, (all, char: string) => (char === '\\' ? all : char === ']' ? '' : char))
    // A range in the wrong order matches nothing.
    .replace(/([^])-([^])/g, (all, from: string, to: string) => (from > to ? '\0' : all));
  return `[${negation ? '^' : ''}${close}${members}]`;
}

/** Translates a shell pattern to the items of an extended regular expression. */
export function patternItems(pattern: string): readonly string[] {
  const items: string[] = [];
  const closers: string[] = [];
  const lastClose = pattern.lastIndexOf(')');
  for (const { 0: token, index } of pattern.matchAll(TOKEN)) {
    const isInGroup = closers.length > 0;
    let item = token.replace(/[^]/g, (c) => (c === '*' ? '.*' : c === '?' ? '.' : quoteRegex(c)));
    if (token.length > 1 && token[0] === '\\') item = quoteRegex(token[1]!);
    else if (token.length > 1 && token[0] === '[') item = bracket(token);
    else if (token.length > 1 && index < lastClose) {
      if (token === '!(') throw new NotModelled('the pattern !(…)');
      closers.push(token === '@(' ? ')' : `)${token[0]}`);
      item = '(';
    } else if (isInGroup && token === '|') item = token;
    else if (isInGroup && token === ')') item = closers.pop()!;
    items.push(isInGroup ? items.pop()! + item : item);
  }
  return items;
}

/** Returns whether a whole text matches a shell pattern. */
export function matchesPattern(pattern: string, text: string, ignoreCase = false): boolean {
  if (pattern === '*') return true;
  if (!ignoreCase && !hasWildcards(pattern)) return unquote(pattern) === text;
  return compileRegex(`^${patternItems(pattern).join('')}$`, 'extended', ignoreCase).test(text);
}

/** Returns the sorted paths that match a pattern. `hidden`: wildcards match a leading dot. */
export function matchingPaths(pattern: string, files: Files, hidden: boolean): readonly string[] {
  let paths = [''];
  for (const [i, part] of pattern.split('/').entries()) {
    paths = paths.flatMap((path) => {
      const prefix = i === 0 ? '' : `${path}/`;
      if (!hasWildcards(part)) return prefix + unquote(part);
      const node = files.find(prefix || '.');
      if (node?.kind !== 'directory' || !files.allows(node, ACCESS.read)) return [];
      return files
        .list(prefix || '.')
        .filter((name) => hidden || part.startsWith('.') || !name.startsWith('.'))
        .filter((name) => matchesPattern(part, name))
        .map((name) => prefix + name);
    });
    checkCount(paths.length);
  }
  return paths.filter((path) => files.find(path, false));
}
