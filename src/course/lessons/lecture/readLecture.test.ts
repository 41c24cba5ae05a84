import { describe, expect, it } from 'vitest';
import { readLesson } from '../readLesson.ts';
import type { Lecture } from './Lecture.ts';
import { LECTURE_LIMITS } from './Lecture.ts';
import { neverEnds } from './neverEnds.ts';
import { lectureOutline, slideNumber } from './outline.ts';
import { isTruncated } from './figureImage.ts';
import { ownFileProblems } from './ownFileProblems.ts';
import { readLecture } from './readLecture.ts';
import { withFile } from './withFile.ts';
import { surveyLecture } from './surveyLecture.ts';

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
      '6 oneOf observe, measure, answer',
    ]);
  });

  it('accepts only an experiment that exists', () => {
    const step = '- {id: s, kind: experiment, text: T, values: {file: b},';
    expect(problems(step, '  experiment: deploy}')).toEqual([]);
    expect(problems(step, '  experiment: none}')).toEqual([
      '7 notInLecture none',
      expect.stringMatching(/^7 builtInExperiments .*deploy/),
    ]);
  });

  it.each([
    '',
    ' # end',
    '\n# end\n',
    '\nfiles:\n    a: |\n      b\n\n# c\nabout: A\n',
    '\nfiles: { a: b }',
  ])('takes in an experiment if it ends with %j', (end) => {
    const source = `${HEAD}      - { id: s, kind: experiment, text: T, experiment: mine }`;
    const mine = '# Mine\nid: mine\n\nfiles:\n  web.yaml: |\n    kind: Pod\n';
    const whole = withFile(source + end, 'mine', mine);
    expect(whole).toContain(source);
    expect(readLecture(whole)).toMatchObject({ value: { files: { mine } } });
  });

  it.each([
    ['https://kubernetes.io/', false],
    ['"javascript:x"', true],
    ['"https://["', true],
    ['{en: "https://kubernetes.io/", ko: "data:,x"}', true],
  ])('accepts only an HTTPS URL as further reading: %s', (url, isRefused) => {
    const recap = `- {id: r, kind: recap, text: T, points: [P], reading: [{text: T, url: ${url}}]}`;
    expect(problems(recap)).toEqual(isRefused ? ['6 expected https://…'] : []);
  });

  it('advises quotes for a text with a colon, but not for wrong indentation', () => {
    for (const text of ['Week 3: Why?', 'Try this:', '{ en: Week 3: Why }'])
      expect(problems('- id: s', `  text: ${text}`)).toEqual(['7 colon ']);
    expect(problems('- id: s', '    text: T')).toEqual([expect.stringContaining(' yaml ')]);
  });

  it("reports an error in the teacher's own experiment at its line of the lecture", () => {
    const source = `${HEAD}      - {id: s, kind: experiment, text: T, experiment: mine}\nfiles:\n  mine: |\n    id: a\n    typo: 1\n`;
    const { value } = readLecture(source) as { value: Lecture };
    expect(ownFileProblems(value, source)).toContainEqual({
      line: 10,
      code: 'unknown',
      detail: 'typo',
    });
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

describe('order', () => {
  const STEPS = `${HEAD}      - {id: a, kind: tour, text: T}\n      - {id: b, kind: tour, text: T}\n  - {title: D, steps: [{id: c, kind: tour, text: T}]}\n`;

  it('decides the outline, and leaves each step in its run', () => {
    const source = `${STEPS}order: [{title: X, steps: [b]}, {title: Y, steps: [c, a]}]`;
    const { value } = readLecture(source) as { value: Lecture };
    expect(lectureOutline(value)).toMatchObject([
      { step: { id: 'b' }, section: 0, chapter: 0, index: 1, first: 1, begins: 0 },
      { step: { id: 'c' }, section: 1, chapter: 1, index: 0, first: 2, begins: 60 },
      { step: { id: 'a' }, section: 1, chapter: 0, index: 0, first: 3, begins: 120 },
    ]);
    expect(surveyLecture(value, source).stepLines).toEqual([7, 8, 6]);
  });

  it('names an unknown, a repeated and a missing id at its line', () => {
    const order = 'order:\n- title: X\n  steps:\n  - a\n  - d\n- {title: Y, steps: [c, a]}';
    expect(readLecture(STEPS + order)).toEqual({
      problems: [
        { line: 13, code: 'orderUnknown', detail: 'd' },
        { line: 14, code: 'orderRepeated', detail: 'a' },
        { line: 7, code: 'orderMissing', detail: 'b' },
      ],
    });
  });
});

it('names a step that a recap recalls but the lecture lacks', () => {
  const tour = '- {id: map, kind: tour, text: T}';
  const recap = '- {id: end, kind: recap, text: T, points: [P], recalls: map}';
  expect(problems(tour, recap)).toEqual([]);
  expect(problems(tour, recap.replace('map', 'mpa'))).toEqual(['7 noStep mpa']);
});

it('takes a marked answer only if it is an option, and the only source', () => {
  const question = '- {id: s, kind: question, text: T, options: [value: 0, value: 1.30],';
  for (const answer of ['0', '1.30'])
    expect(problems(question, `  answer: ${answer}}`)).toEqual([]);
  expect(problems(question, '  answer: 2}')).toEqual(['7 expected 0 | 1.30']);
  expect(problems(question, '  answer: 0, measure: {survives: 3}}')).toEqual([
    '6 oneOf observe, measure, answer',
  ]);
});

it('takes as many steps as the limit allows, and no more', () => {
  const steps = Array.from(
    { length: LECTURE_LIMITS.steps + 1 },
    (_, i) => `- {id: s${i}, kind: title, text: T}`,
  );
  expect(problems(...steps.slice(1))).toEqual([]);
  expect(problems(...steps)).toEqual(['5 count 1–200']);
});

describe('a command that never ends', () => {
  it.each([
    'kubectl get pods -w',
    'kubectl -n a get pods --watch -o wide',
    'kubectl apply -f a.yaml && kubectl logs -f web',
    'kubectl logs web --follow | grep GET',
    'kubectl port-forward web 8080:80',
    'watch kubectl get pods',
  ])('is %s', (line) => expect(neverEnds(line)).toBe(true));

  it.each([
    'kubectl apply -f a.yaml',
    'kubectl get -f a.yaml',
    'kubectl get pods -o wide | grep -w web',
    'kubectl logs web; rm -f a',
    'timeout 5 kubectl get pods -w',
    'kubectl get pods -w | head -3',
    'kubectl run a --image=busybox -- tail -f /dev/null',
    'kubectl get pods -n kube-system -l k8s-app=kube-proxy',
  ])('is not %s', (line) => expect(neverEnds(line)).toBe(false));

  it('is marked at its line, and the lecture still opens', () => {
    const source = `id: a\ntitle: A\nchapters:\n- title: C\n  steps:\n  - {id: t, kind: title, text: T}\n  - id: s\n    kind: do\n    text: T\n    do:\n    - run: kubectl get pods -w\n`;
    const { value } = readLecture(source) as { value: Lecture };
    expect(surveyLecture(value, source)).toEqual({
      stepLines: [6, 7],
      endless: [{ line: 11, code: 'endless', detail: 'kubectl get pods -w' }],
    });
  });
});

it('slides that a step does not list share its last number', () => {
  const steps = '[{id: a, kind: scene, scene: even, text: T}, {id: b, kind: title, text: T}]';
  const { value } = readLecture(`{id: a, title: A, chapters: [{title: C, steps: ${steps}}]}`) as {
    value: Lecture;
  };
  const [scene, title] = lectureOutline(value);
  expect([0, 1, 2].map((slide) => slideNumber(scene!, slide))).toEqual(['1', '1b', '1c']);
  expect(slideNumber(title!, 0)).toBe('2');
});

describe('prose', () => {
  it('is one text, or one for each listed slide or hop', () => {
    const scene = '- {id: s, kind: scene, scene: reconcile, text: T,';
    const action = '- {id: s, kind: do, text: T, do: [wait: 1s], hops: [hop: bind], after: A,';
    expect(problems(scene, '  beats: [a, b], prose: [A, {ko: B}]}')).toEqual([]);
    expect(problems(scene, '  beats: [a, b], prose: [A]}')).toEqual(['7 proseCount 2']);
    expect(problems(scene, '  prose: [A, B]}')).toEqual(['7 proseSingle 1']);
    expect(problems(scene, '  explanation: A}')).toEqual(['7 unknown explanation']);
    for (const prose of ['A', '[A]', '[A, B, C]'])
      expect(problems(action, `  prose: ${prose}}`)).toEqual([]);
    expect(problems(action, '  prose: [A, B]}')).toEqual(['7 proseCount 3']);
  });
});

describe('a figure', () => {
  const STEP = '- {id: s, kind: figure, text: T,';
  const SVG = '<svg xmlns="http://www.w3.org/2000/svg"';
  const bitmap = (bytes: number) => `data:image/png;base64,${'iVBOR'.padEnd(bytes / 0.75, 'A')}`;
  const withImages = (...images: string[]) => {
    const files = images.map((image, i) => `\n  f${i}: ${JSON.stringify(image)}`).join('');
    return problems(`${STEP} figure: {file: f0, alt: A}}\nfiles:${files}`);
  };

  it('needs a file of the lecture, and alternative text', () => {
    expect(problems(STEP, '  figure: {file: {ko: nginx}, alt: A}}')).toEqual([
      '7 figureFile nginx',
    ]);
    expect(problems(STEP, '  figure: {file: a}}')).toEqual(['7 missing alt']);
  });

  it.each([
    `${SVG} width="100%" viewBox="0,0,16,9"/>`,
    `<?xml version="1.0"?>\n<!-- Saved by an editor -->\n${SVG}\n width='210mm' height='99mm'/>`,
    'data:image/jpeg;base64,\n/9j/4AAQ\nSkZJRg==\n',
  ])('can be %j', (image) => {
    expect(withImages(image)).toEqual([]);
  });

  it.each([
    'photo.png',
    `${SVG}/>`,
    '<svg viewBox="0 0 1 1"/>',
    'data:text/html;base64,iVBOR',
    `data:image/png;base64,${btoa(SVG)}`,
  ])('cannot be %j', (image) => {
    expect(withImages(image)).toEqual(['8 image f0']);
  });

  it.each([
    `${SVG} viewBox="0 0 1 1"><rect/></svg>`,
    `data:image/png;base64,${btoa('\u0089PNG pixels IEND')}`,
    `data:image/jpeg;base64,${btoa('\u00FF\u00D8\u00FF pixels \u00FF\u00D9')}`,
    `data:image/webp;base64,${btoa('RIFF\u000A\0\0\0WEBPpixels')}`,
  ])('is known to be truncated without the end of %j', (image) => {
    expect([image, image.slice(0, -4)].map(isTruncated)).toEqual([false, true]);
  });

  it('has limits of its own, which no text can use', () => {
    const photos = (length: number) => Array.from({ length }, () => bitmap(200_000));
    expect(withImages(...photos(35))).toEqual([]);
    expect(withImages(...photos(38))).toEqual(['1 tooLarge ']);
    expect(withImages(bitmap(500_010))).toEqual(['8 imageTooLarge f0']);
    expect(problems(`- {id: s, kind: title, text: "${bitmap(200_000)}"}`)).toEqual(['1 tooLarge ']);
  });
});
