import { findAll, goPattern, patternMistake } from '../../../../go/regexp.ts';
import { CelError } from '../CelError.ts';

function compiled(pattern: string, prefix = ''): ReturnType<typeof goPattern> {
  const mistake = patternMistake(pattern);
  if (mistake !== undefined) throw new CelError(prefix + mistake);
  return goPattern(pattern);
}

function found(text: string, pattern: string, n = -1n): readonly string[] {
  return findAll(compiled(pattern, 'Illegal regex: '), text, Number(n));
}

/** Models: apiserver pkg/cel/library regex.go */
export const REGULAR_EXPRESSIONS = {
  find: (text: string, pattern: string) => found(text, pattern, 1n)[0] ?? '',
  findAll: found,
  matches: (text: string, pattern: string) => compiled(pattern).test(text),
};
