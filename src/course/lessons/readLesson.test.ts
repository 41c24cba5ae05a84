import { describe, expect, it } from 'vitest';
import en from '../../app/page/lessons/lessons.en.json';
import { cp949, savedForms } from '../../tooling/testing/savedForms.ts';
import { decodeFolder } from './decodeFolder.ts';
import { mergeProgress, writeProgress } from './Progress.ts';
import { readProgress } from './readProgress.ts';
import type { Read } from './readDocument.ts';
import { readCourse, readIndex, readLesson } from './readLesson.ts';

const GOOD = `id: one
title: One
tasks:
  - id: a
    text: Do it
    check:
      - get: pod/web
`;

function problemsOf(read: Read<unknown>): readonly string[] {
  const problems = 'problems' in read ? read.problems : [];
  for (const { code } of problems) expect(Object.keys(en)).toContain(`problem.${code}`);
  return problems.map((p) => `${p.file ?? ''}:${p.line} ${p.code}`);
}

describe('a lesson file', () => {
  it('reports a mistake in its nodes at the line of the field', () => {
    const withTaint = (taint: string) =>
      readLesson(
        `${GOOD}start:\n  nodes:\n    - cpu: 2\n    - name: big\n      taints: [${taint}]`,
      );
    expect(problemsOf(withTaint('gpu:NoSchedule'))).toEqual([]);
    expect(problemsOf(withTaint('gpu'))).toEqual([':12 invalid']);
  });

  it('may have a byte order mark, Windows line ends and a document start', () => {
    expect(readLesson(`\uFEFF---\n${GOOD}`.replaceAll('\n', '\r\n'))).toEqual(readLesson(GOOD));
    expect(readLesson(GOOD)).toMatchObject({
      value: { start: { pace: 1 }, tasks: [{ within: 60 }] },
    });
  });

  it.each([
    ['    hint: x', ':8 unknown'],
    ['    hints: x', ':8 list'],
    ['    hints:\n      - Try this: x', ':9 language'],
    ['    after: `x`', ':8 markup'],
    ['    for: 10', ':8 duration'],
    ['    for: 99m', ':8 duration'],
    ['    panel: map', ':8 expected'],
    ['    open: nothing', ':8 file'],
    ['    after: a ${{ b }}', ':8 variable'],
    ['        cel: objekt.spec', ':8 invalid'],
    ['        cel: 1 +', ':8 invalid'],
    ["        jsonpath: '{.a'", ':8 invalid'],
    ["        matches: '('", ':8 invalid'],
    ['        run: ls', ':7 oneOf'],
    ['        atMost: much', ':8 expected'],
    ['        label: a ${{ value }}', ':8 variable'],
    ['      - get: pdo/web', ':8 invalid'],
    ['      - load: ftp://shop', ':8 invalid'],
    ['    solution:\n      - load: a shop', ':9 invalid'],
    ['    solution:\n      - { load: shop, perSecond: 0 }', ':9 expected'],
    ['    solution:\n      - { wait: 1s, perSecond: 5 }', ':9 missing'],
    ['      - equals: 1', ':8 oneOf'],
    ['      - pod/web', ':8 map'],
    ['  - id: b\n    text: x', ':8 missing'],
    ['  - id: b\n    text: x\n    check: []', ':10 count'],
    ['  - { id: a, text: x, check: [get: pods] }', ':8 twice'],
    ['start:\n  steps:\n    - fault: { kind: melt, target: x }', ':10 expected'],
    ['start: { steps: [apply: m] }\nfiles:\n  m: |\n    a: 1\n    a: 2', ':12 yaml'],
    ['about: &a { en: *a }', ':8 expected'],
  ])('reports %j at %s', (added, problem) => {
    expect(problemsOf(readLesson(GOOD + added))).toEqual([problem]);
  });

  it('is refused when it is empty, too long, or has a heading without a task', () => {
    expect(problemsOf(readLesson(''))).toEqual([':1 map']);
    expect(problemsOf(readLesson(GOOD.padEnd(200_001)))).toEqual([':1 tooLarge']);
    expect(problemsOf(readLesson(`---\n${GOOD}---\nAbout\n## a\nx\n## b\n`))).toEqual([
      ':13 heading',
    ]);
  });
});

describe('a course', () => {
  it('names the file and line of each mistake', () => {
    const index = 'id: c\ntitle: C\nlessons:\n  - a.yaml\n  - b.yaml\n  - c.md\n  - a.yaml';
    const read = readCourse({ 'course.yaml': index, 'a.yaml': GOOD, 'b.yaml': `${GOOD}x: 1` });
    expect(problemsOf(read)).toEqual([
      'b.yaml:8 unknown',
      'course.yaml:6 absent',
      'course.yaml:7 twice',
    ]);
  });

  it('lists only files of its own folder', () => {
    const read = readCourse({ 'course.yaml': 'id: c\ntitle: C\nlessons: [../a.yaml]' });
    expect(problemsOf(read)).toEqual(['course.yaml:3 fileName']);
  });
});

describe('progress', () => {
  const exam = { seed: 1, begun: 5, seconds: 9, tasks: [{ lesson: 'a', task: 'b', passed: true }] };
  const own = {
    name: '학생',
    done: ['a', 'b', 'c'],
    helped: ['a', 'b'],
    exams: [exam],
    seen: ['lecture/a'],
    guesses: { 'lecture/a.b': { chosen: '1.0', result: '2' } },
  };

  it('is read as it was written, and other files are refused', () => {
    expect(readProgress(writeProgress(own))).toEqual({ value: { ...own, courses: [] } });
    expect(problemsOf(readProgress('{"done": []}'))).toEqual([':0 progress']);
    expect(problemsOf(readProgress(writeProgress(own).slice(0, 20)))).toEqual([
      ':2 progressDamaged',
    ]);
    expect(problemsOf(readProgress(writeProgress(own).replace('"c"', '3')))).toEqual([
      ':7 expected',
    ]);
  });

  it('loses nothing in a merge, and counts a task as unaided once it was', () => {
    const merged = mergeProgress(own, { done: ['b', 'c', 'd'], helped: ['c', 'd'], exams: [exam] });
    expect(merged).toEqual({ ...own, done: ['a', 'b', 'c', 'd'], helped: ['a', 'd'] });
  });
});

describe('a file as people save it', () => {
  const INDEX = 'id: c\ntitle: 한\nlessons: [a.md]\n';
  const MARKDOWN = `---\n${GOOD}---\n한\n\n## a\n한\n한\n`;
  const PROGRESS = writeProgress({
    name: '한',
    done: ['a.b'],
    helped: [],
    exams: [],
    seen: [],
    guesses: {},
  });

  it.each([
    [MARKDOWN, readLesson, 10],
    [INDEX, readIndex, 2],
    [PROGRESS, readProgress, 3],
  ])('is read alike in UTF-8 and UTF-16, and refused in CP949 (%#)', (text, read, line) => {
    expect(read(text)).toHaveProperty('value');
    for (const bytes of savedForms(text)) {
      const folder = decodeFolder([['a', bytes]]);
      expect('value' in folder && read(folder.value['a']!)).toEqual(read(text));
    }
    expect(problemsOf(decodeFolder([['a', cp949(text)]]))).toEqual([`a:${line} encoding`]);
    expect(problemsOf(decodeFolder([['a', Buffer.from(text, 'utf16le')]]))).toEqual(['a:1 utf16']);
  });

  it('may have spaces after the marks of its front matter, and empty lines before', () => {
    expect(readLesson(`\n${MARKDOWN.replaceAll('---', '--- ')}`)).toEqual(readLesson(MARKDOWN));
  });

  it.each([
    [(text: string) => `\`\`\`yaml\n${text}\`\`\`\n`, ':1 fence'],
    [(text: string) => text.replace('title: ', 'title:\u00a0'), ':2 blanks'],
    [(text: string) => text.replace('title', '\ttitle'), ':2 tabs'],
  ])('gets the hints of manifests (%#)', (spoil, hint) => {
    expect(problemsOf(readLesson(spoil(GOOD)))[0]).toBe(hint);
    expect(problemsOf(readIndex(spoil(INDEX)))[0]).toBe(hint);
  });

  it('is refused with a second document or a repeated heading', () => {
    expect(problemsOf(readLesson(`${GOOD}---\n${GOOD}`))).toEqual([':8 documents']);
    expect(problemsOf(readLesson(`${MARKDOWN}## a\nagain`))).toEqual([':15 twice']);
  });

  it('keeps the digits of a number that is compared', () => {
    expect(readLesson(`${GOOD}        contains: 1.30\n        labels: {v: 007}`)).toMatchObject({
      value: { tasks: [{ check: [{ contains: '1.30', labels: { v: '007' } }] }] },
    });
  });
});
