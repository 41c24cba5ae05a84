import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesBelow } from '../../../tooling/build/filesBelow.ts';

const SRC = join(import.meta.dirname, '../../..');

const read = (path: string): string => readFileSync(join(SRC, path), 'utf8');

/** The rows of the glossary: a term and the forms that it replaces. */
const terms = read('docs/korean.md')
  .split('\n')
  .filter((line) => line.startsWith('|') && line.includes('`'))
  .map((line) => {
    const [, , term = '', others = ''] = line.split('|');
    const forms = [...others.matchAll(/`([^`]+)`/g)].map((m) => m[1]);
    return [term.trim(), new RegExp(forms.join('|'))] as const;
  });

/** Every line with Hangul in a JSON, YAML or source file or a Korean page, without its key, code, linked paths and placeholders' names. */
const texts = filesBelow(SRC)
  .filter((path) => /\.(json|yaml|ko\.md)$|(?<!\.test)\.ts$/.test(path))
  .concat('../README.ko.md')
  .flatMap((path) =>
    read(path)
      .split('\n')
      .flatMap((line, i) =>
        (path.endsWith('.ts') ? line.split(/['`]/) : [line]).map((part) => ({
          where: `${path}:${i + 1}`,
          line: part,
        })),
      )
      .filter(({ line }) => /[가-힣]/.test(line)),
  )
  .map(({ where, line }) => ({
    where,
    text: line
      .replace(/^\s*"[^"]*": "|^.*\bko: /, '')
      .replace(/\]\([\w./?&=-]+/g, '](')
      .replace(/\$\{[^}]*\}|\{\{[^}]*\}\}/g, '{{}}')
      .replace(/`[^`]*`/g, (code) => (code.endsWith('}}`') ? '{{}}' : '``')),
  }));

function matching(form: RegExp): readonly string[] {
  return texts.filter(({ text }) => form.test(text)).map(({ where, text }) => `${where} ${text}`);
}

describe('Korean texts', () => {
  it('are found, and so is the glossary', () => {
    expect(texts.length).toBeGreaterThan(1000);
    expect(terms.map(([term]) => term)).toContain('과반수');
  });
  it.each(terms)('use %s in one form', (_, others) => {
    expect(matching(others)).toEqual([]);
  });
  it('have both forms of a particle after a placeholder', () => {
    expect(matching(/\}\}\**(이|가|을|를|은|는|으로|로|와|과)[ (]/)).toEqual([]);
  });
  it('end questions politely', () => {
    expect(matching(/(인가|은가|[있없드했였]나|까)\?/)).toEqual([]);
  });
  it('group thousands with commas and have Korean units of time', () => {
    expect(matching(/\d[ \u202f]000|(\d|\}\}) (s|min)\b/)).toEqual([]);
  });
});
