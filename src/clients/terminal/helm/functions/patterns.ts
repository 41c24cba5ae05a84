import { checkLength } from '../../../../engine/shell/limits.ts';
import { goQuote } from '../../../../engine/go/goQuote.ts';
import type { Matches } from '../../../../engine/go/regexp.ts';
import { findMatches, goPattern, patternMistake } from '../../../../engine/go/regexp.ts';
import type { Functions } from '../../../../engine/go/template/templateValues.ts';
import { takes, TemplateLimit } from '../../../../engine/go/template/templateValues.ts';
import { stringList } from './types.ts';

const SEARCHED_MAX = 1_000_000;
const REFERENCE = /\$(?:\$|\{([\p{L}\p{N}_]+)\}|([\p{L}\p{N}_]+))/gu;

/** Escapes what has a meaning in a regular expression. */
export function quoteMeta(text: string): string {
  return text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&');
}

/** Fills in `$1` and `${name}`. The name is as long as it can be: `$1x` is the group `1x`. */
function expanded(template: string, groups: readonly string[], pattern: string): string {
  return template.replace(REFERENCE, (_, braced?: string, bare?: string) => {
    const name = braced ?? bare;
    if (name === undefined) return '$';
    const isNumber = /^(?:0|[1-9]\d*)$/.test(name);
    return (
      groups[isNumber ? Number(name) : (goPattern(pattern).namedGroups().get(name) ?? -1)] ?? ''
    );
  });
}

function replaced({ found, between }: Matches, by: (groups: readonly string[]) => string): string {
  let out = between[0]!;
  for (const [i, groups] of found.entries())
    checkLength((out += by(groups) + between[i + 1]!).length);
  return out;
}

/** An empty match at either end of the text cuts nothing off. */
function split({ found, between }: Matches, n: number): string[] {
  const parts: string[] = [];
  let used = 0;
  for (; used < found.length && parts.length !== n - 1; used++)
    if (used > 0 || between[0]! + found[0]![0]! !== '') parts.push(between[used]!);
  const rest = between
    .slice(used)
    .map((text, i) => text + (found[used + i]?.[0] ?? ''))
    .join('');
  const isAtEnd = used > 0 && found[used - 1]![0]! + rest === '';
  return isAtEnd ? parts : [...parts, rest];
}

/** The functions whose names begin with `must` differ only in the words of their errors. */
function variants(prefix: 'regex' | 'mustRegex'): Functions {
  const matches = (pattern: string, text: string, n = -1): Matches => {
    if (text.length > SEARCHED_MAX)
      throw new TemplateLimit(`a search in more than ${SEARCHED_MAX} characters`);
    const mistake = patternMistake(pattern);
    if (!mistake) return findMatches(goPattern(pattern), text, n);
    const shown = /[`\n]/.test(pattern) ? goQuote(pattern) : `\`${pattern}\``;
    throw new Error(prefix === 'regex' ? `regexp: Compile(${shown}): ${mistake}` : mistake);
  };
  const replacing = (isLiteral: boolean) =>
    takes('string string string', (pattern: string, text: string, by: string) =>
      replaced(matches(pattern, text), (groups) =>
        isLiteral ? by : expanded(by, groups, pattern),
      ),
    );
  return {
    [`${prefix}Match`]: takes('string string', (pattern: string, text: string) =>
      prefix === 'regex' && patternMistake(pattern) ? false : goPattern(pattern).test(text),
    ),
    [`${prefix}Find`]: takes(
      'string string',
      (pattern: string, text: string) => matches(pattern, text, 1).found[0]?.[0] ?? '',
    ),
    [`${prefix}FindAll`]: takes('string string int', (pattern: string, text: string, n: number) => {
      const { found } = matches(pattern, text, n);
      return stringList(
        found.map(([all]) => all!),
        found.length === 0,
      );
    }),
    [`${prefix}ReplaceAll`]: replacing(false),
    [`${prefix}ReplaceAllLiteral`]: replacing(true),
    [`${prefix}Split`]: takes('string string int', (pattern: string, text: string, n: number) => {
      const all = matches(pattern, text, n);
      if (n === 0) return stringList([], true);
      return stringList(text === '' && pattern !== '' ? [''] : split(all, n));
    }),
  };
}

/** Functions with Go's regular expressions. Models: Masterminds/sprig regex.go */
export const PATTERN_FUNCTIONS: Functions = {
  ...variants('regex'),
  ...variants('mustRegex'),
  regexQuoteMeta: takes('string', quoteMeta),
};
