import { goPattern, patternMistake } from '../../../engine/go/regexp.ts';
import { quoteMeta } from './functions/patterns.ts';

type Matcher = (path: string) => boolean;

const PART = /\\.|\*+|\[(?:\\.|[^\]\\])+\]|./gsu;

/** `negation` is the character that begins a negated class. Returns undefined for a bad pattern. */
function matcher(
  pattern: string,
  negation: string,
  special: (part: string) => string | undefined,
): Matcher | undefined {
  const parts: readonly string[] = pattern.match(PART) ?? [];
  if (parts.includes('[') || parts.includes('\\')) return undefined;
  const literal = (part: string): string => quoteMeta(part.replace(/^\\/, ''));
  const translated = parts.map((part) => {
    if (part[0] !== '[')
      return special(part) ?? (part[0] === '*' ? '[^/]*' : part === '?' ? '[^/]' : literal(part));
    const isNegated = part[1] === negation;
    return `[${isNegated ? '^' : ''}${part.slice(isNegated ? 2 : 1, -1).replace(/\\?./gsu, literal)}]`;
  });
  const source = `(?s)^${translated.join('')}$`;
  return patternMistake(source) ? undefined : (path) => goPattern(source).test(path);
}

/** Compiles a pattern with `*`, `?` and `[^a-z]`. Models: Go's filepath.Match */
export function pathMatcher(pattern: string): Matcher | undefined {
  return matcher(pattern, '^', () => undefined);
}

/** Compiles a pattern that may also have `**`, `{a,b}` and `[!a-z]`. Models: gobwas/glob */
export function globMatcher(pattern: string): Matcher | undefined {
  let depth = 0;
  return matcher(pattern, '!', (part) => {
    if (part.startsWith('**')) return '.*';
    if (part === '{') return (depth++, '(?:');
    if (depth === 0) return undefined;
    if (part === '}') return (depth--, ')');
    return part === ',' ? '|' : undefined;
  });
}
