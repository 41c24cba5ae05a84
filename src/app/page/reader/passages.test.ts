import { expect, it } from 'vitest';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { builtInLecture, builtInLectureSource } from '../lectures/builtInLecture.ts';
import { splitHeadline } from '../../../course/lessons/lecture/prose.ts';
import { passagesOf, picturedBy, quotedCommands } from './passages.ts';

const read = readLecture(`
id: pods
title: Pods
chapters:
  - title: One
    steps:
      - { id: start, kind: title, text: Pods }
      - { id: run, kind: do, text: Run it, after: It runs, do: [{ run: kubectl run a --image=nginx }] }
      - { id: end, kind: recap, text: Remember, points: [Pods run] }
`);
const outline = 'value' in read ? lectureOutline(read.value) : [];

it('has the written text before the run, which adds passages for the hops', () => {
  const textsOf = (slides: number, error?: string) => {
    const run = Array.from({ length: slides }, () => ({
      at: 0,
      vars: {},
      ...(error && { error }),
    }));
    return passagesOf(outline, new Map([['run', run]])).map(({ text }) => text);
  };
  expect(textsOf(0)).toEqual(['Pods', 'Run it', 'It runs', 'Remember']);
  expect(textsOf(3)).toEqual(['Pods', 'Run it', undefined, 'It runs', 'Remember']);
  expect(textsOf(1, 'failed')).toEqual(textsOf(0));
});

it('quotes a command once, and lends pictures to titles and lists', () => {
  const passages = passagesOf(outline, undefined);
  expect(passages.flatMap(quotedCommands)).toEqual(['kubectl run a --image=nginx']);
  expect([0, 3].map((index) => picturedBy(passages, index)?.id)).toEqual(['run.1', 'run.2']);
});

it('shows a summary the end of the step that it recalls', async () => {
  const lecture = await builtInLecture('chapter-services');
  const steps = lecture && 'value' in lecture ? lectureOutline(lecture.value) : [];
  const passages = passagesOf(steps, undefined);
  expect(picturedBy(passages, passages.length - 1)?.id).toBe('endpoints.1');
});

it('shows a question its manifest, and keeps its output for the answer', async () => {
  const lecture = await builtInLecture('chapter-pods');
  const steps = lecture && 'value' in lecture ? lectureOutline(lecture.value) : [];
  const run = [true, false].map((isPending) => ({
    at: 0,
    vars: {},
    evidence: [
      { is: 'yaml', rows: [] },
      { is: 'output', rows: [], isPending },
    ] as const,
  }));
  const passages = passagesOf(steps, new Map([['typo', run]]));
  const shown = passages.flatMap(({ id, cards }) => cards.map(({ is }) => `${id} ${is}`));
  expect(shown).toEqual(['typo.1 yaml', 'typo.2 output']);
});

it('replaces what follows a headline with the prose', () => {
  expect(splitHeadline('**A Pod.** It runs.', false)).toEqual(['A Pod.', 'It runs.']);
  expect(splitHeadline('**A Pod.** It runs.', true)).toEqual(['A Pod.', '']);
  expect(splitHeadline('**Pod**가 실행됩니다.', false)).toEqual(['**Pod**가 실행됩니다.', '']);
});

it('gets the same lecture from the build as from its file', async () => {
  const source = await builtInLectureSource('chapter-why');
  expect(await builtInLecture('chapter-why')).toEqual(readLecture(source!));
});
