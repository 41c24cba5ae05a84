import { expect, it } from 'vitest';
import { readExperiment } from '../../../course/lessons/experiment/readExperiment.ts';
import { fileKindOf } from '../../../course/lessons/fileKindOf.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { readLesson } from '../../../course/lessons/readLesson.ts';
import example from './experiment/example.yaml?raw';
import { unusedFields } from './unusedFields.ts';

const READERS = { lesson: readLesson, lecture: readLecture, experiment: readExperiment };

function warningsOf(source: string): string[] {
  const read = READERS[fileKindOf(source)](source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return unusedFields(read.value, source).map(({ line, detail }) => `${line} ${detail}`);
}

/** The first of the fields is on line 9. */
function lectureWith(fields: string): string {
  const kind = fields.startsWith('scene') ? 'scene' : 'tour';
  const step = ['id: a', 'text: A', `kind: ${kind}`, ...fields.split('; ')].join('\n        ');
  return `id: a\ntitle: A\nchapters:\n  - title: A\n    steps:\n      - ${step}\n`;
}

it.each([
  [
    'view: race; show: storage; members: [3]',
    ['9 view (show: storage)', '11 members (show: storage)'],
  ],
  ['show: storage; select: Pod/default/db', ['10 select (show: storage)']],
  ['show: storage; choices:;   path: /data;   tab: rules', ['12 choices.tab (show: storage)']],
  ['subject: Pod/default/db', ['9 subject (view: cluster)']],
  ['view: application; show: workers', ['10 show (view: application)']],
  ['scene: write; tally: 3', ['10 tally (scene: write)']],
  ['view: application; inside: Pod/default/db', []],
  ['show: matrix; namespace: shop', []],
  ['show: workers; light: [worker-1]', []],
  ['stop: 2', []],
])('opens a step with %s, and warns about %j', (fields, warnings) => {
  expect(warningsOf(lectureWith(fields))).toEqual(warnings);
});

it('warns about the result of a task, also in Markdown from Windows', () => {
  const yaml =
    'id: a\ntitle: A\ntasks:\n  - id: b\n    text: B\n    check: [ready: pod/b]\n    result: { view: terminal, row: b }\n';
  expect(warningsOf(yaml)).toEqual(['7 row (view: terminal)']);
  expect(warningsOf(`\uFEFF---\n${yaml}---\n## b\nText`.replaceAll('\n', '\r\n'))).toEqual([
    '8 row (view: terminal)',
  ]);
});

it('leaves an experiment the subject of its measure', () => {
  const picture = 'picture: { view: terminal, subject: Deployment/default/web, lane: cpu }\n';
  expect(warningsOf(picture + example.replace(/^picture:.*\n(?: .*\n)*/m, ''))).toEqual([
    '1 lane (view: terminal)',
  ]);
});
