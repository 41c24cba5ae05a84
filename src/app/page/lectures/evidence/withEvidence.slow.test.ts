import { expect, it } from 'vitest';
import { chapterConfig } from '../../../../course/lessons/lecture/chapterConfig.ts';
import { readLecture } from '../../../../course/lessons/lecture/readLecture.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { Rehearsal } from '../Rehearsal.ts';
import { isOnCard } from './isOnCard.ts';

const CREATE = 'run: kubectl create configmap settings --from-literal=color=blue';

const sourceWith = (fields: string, action = CREATE): string => `id: demo
title: Demo
chapters:
  - title: One
    start: { steps: [run: kubectl get nodes] }
    steps:
      - id: create
        kind: do
        view: objects
        text: Before
        after: After
        do: [${action}]
        ${fields}
`;

async function play(fields: string, action?: string) {
  const read = readLecture(sourceWith(fields, action));
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const [world, chapter] = [new LessonWorld(), read.value.chapters[0]!];
  await world.order({ ask: 'start', config: chapterConfig(chapter), paused: true });
  return (await new Rehearsal(read.value, world, new AbortController().signal).run(chapter))[0]!;
}

it.each([
  ['output: true', 'configmap/settings created', true],
  ['output: { of: get nodes }', '$ kubectl get nodes', false],
  ['yaml: { of: ConfigMap settings }', '  color: blue', false],
])('%s shows its line, but no result before its time', async (fields, line, isPending) => {
  const cards = (await play(fields)).map((slide) => slide.evidence![0]!);
  expect(cards.map((card) => card.isPending)).toEqual([isPending, false]);
  expect(cards[1]!.rows.map(({ text }) => text)).toContain(line);
});

it('names an applied file on its card, so that the command is not repeated beside it', async () => {
  const [, after] = await play('output: true', 'apply: nginx');
  expect(isOnCard('kubectl apply -f nginx.yaml', after!)).toBe(true);
});

it('keeps a card for the article that slides omit', async () => {
  expect((await play('yaml: { slide: false }'))[0]!.evidence).toMatchObject([{ isOffSlide: true }]);
});

it.each([
  ['yaml: { of: get nodes }', 'no matching action'],
  ['output: { lines: [2] }', 'no line 2; the last is 1'],
  ['output: { of: nodes, columns: [IP] }', 'no column IP; found NAME, STATUS'],
])('%s fails with the reason', async (fields, reason) => {
  expect((await play(fields))[0]!.error).toContain(reason);
});

it.each(['output: pasted text', 'yaml: { lines: [0] }', 'yaml: { columns: [A] }', 'hide: 3'])(
  '%s is rejected at its line',
  (fields) => {
    expect(readLecture(sourceWith(fields))).toMatchObject({ problems: [{ line: 13 }] });
  },
);
