import { describe, expect, it } from 'vitest';
import { readLesson } from '../readLesson.ts';
import { readLecture } from './readLecture.ts';

const HEAD = 'id: a\ntitle: A\nchapters:\n  - title: C\n    steps:\n';

/** Returns the mistakes of a lecture whose steps begin in line 6. */
function problems(...lines: string[]): string[] {
  const read = readLecture(HEAD + lines.map((line) => `      ${line}\n`).join(''));
  return 'problems' in read ? read.problems.map((p) => `${p.line} ${p.code} ${p.detail}`) : [];
}

describe('readLecture', () => {
  it('names a mistake at its line', () => {
    const tour = '- {id: s, kind: tour, text: T';
    expect(problems(`${tour}}`)).toEqual([]);
    expect(problems(`${tour}}`, `${tour}}`)).toEqual(['7 twice s']);
    expect(problems(`${tour},`, '  file: none}')).toEqual(['7 file none']);
    expect(problems(`${tour},`, '  options: []}')).toEqual(['7 unknown options']);
    expect(problems('- id: s', '  kind: slide')).toEqual([
      expect.stringMatching(/^7 expected title/),
    ]);
    expect(problems('- {id: s, kind: question, text: T, options: [value: 1, value: 2]}')).toEqual([
      '6 oneOf observe, measure',
    ]);
  });

  it('has variables from their step to the end of its chapter, but not in titles', () => {
    const defining = '- {id: a, kind: tour, text: T, let: {x: {cel: "1"}}}';
    expect(problems(defining, "- {id: b, kind: tour, text: '${{ x }}'}")).toEqual([]);
    expect(problems(defining, "- {id: b, kind: title, text: '${{ x }}'}")).toEqual([
      '7 chapterVariable x',
    ]);
  });

  it('refuses a link that leaves the page, and a file past the limit', () => {
    const recap = '- {id: r, kind: recap, text: T, points: [P], link: "javascript:x"}';
    expect(problems(recap)).toEqual(['6 expected ?lesson=…']);
    expect(problems(`# ${'x'.repeat(200_000)}`)).toEqual(['1 tooLarge ']);
  });

  it('advises quotes for a text that begins with markup, in lessons too', () => {
    expect(problems('- id: s', '  text: `web` runs')).toEqual(['7 markup `']);
    expect(problems('- id: s', '  text: **Bold** first')).toEqual(['7 markup **']);
    expect(problems('- id: s', '  text: **Bold**')).toEqual(['7 markup **']);
    expect(readLesson('tasks:\n  - hints:\n      - `kubectl` helps')).toEqual({
      problems: [{ line: 3, code: 'markup', detail: '`' }],
    });
  });
});
