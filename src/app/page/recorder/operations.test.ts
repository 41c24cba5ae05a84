import { expect, it } from 'vitest';
import { EPOCH, SECOND } from '../../../engine/sim/time.ts';
import { lectureOutline, lectureSections } from '../../../course/lessons/lecture/outline.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { lectureSource } from './lectureSource.ts';
import type { NewSlide } from './operations.ts';
import {
  withChange,
  withCopy,
  withMove,
  withNewSlide,
  withoutSlide,
  withRetake,
  withRun,
} from './operations.ts';
import type { Recording, Take } from './Recording.ts';
import { recoverRecording } from './recoverRecording.ts';

const EMPTY: Recording = { id: 'a', title: 'A', language: 'en', added: 0, runs: [], slides: [] };
const TITLE = { kind: 'title', title: 'Probes', text: 'Week 3' } as const;

function take(run: number, second: number): Take {
  const script = { is: 'manifest', text: 'name: deploy', namespace: 'default', files: {} } as const;
  const actions = [{ commands: [0], at: EPOCH + SECOND, fields: { at: '1s' }, script }];
  return {
    run: { id: run, start: {}, actions },
    moment: { run, at: EPOCH + second * SECOND, history: '', picture: { kind: 'tour' } },
    proposed: { title: `title ${second}`, text: `text ${second}`, command: `sleep ${second}` },
  };
}

/** Two chapters of two slides, all from one run. */
const FOUR = ['A', undefined, 'B', undefined].reduce(
  (recording, chapter, i) => {
    const { moment, proposed } = take(1, i + 1);
    const longer = withNewSlide(recording, { kind: 'moment', ...moment, ...proposed, proposed });
    return withChange(longer, `slide-${i + 1}`, { chapter });
  },
  withRun(EMPTY, take(1, 1)),
);

const LONE = withChange(FOUR, 'slide-2', { chapter: 'C' });

function lectureOf(recording: Recording) {
  const read = readLecture(lectureSource(recording));
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

function fromFile(recording: Recording): Recording | undefined {
  return recoverRecording({
    name: '',
    lecture: lectureOf(recording),
    source: lectureSource(recording),
  });
}

/** Returns the chapters that the audience sees, with the numbers in their slides' ids. */
function presented(recording: Recording): string {
  return lectureSections(lectureOf(recording))
    .map(({ title, steps }) => (title as string) + steps.map(({ id }) => id.at(-1)).join(''))
    .join(' ');
}

it.each([
  ['A21 B34', withMove(FOUR, 'slide-1', 1)],
  ['A412 B3', withMove(FOUR, 'slide-4', -1)],
  ['A12 B43', withMove(FOUR, 'slide-4', 2)],
  ['A2 B341', withMove(FOUR, 'slide-1', 99)],
  ['A512 B34', withNewSlide(FOUR, TITLE, 0)],
  ['A125 B34', withNewSlide(FOUR, TITLE, 2)],
  ['A12 B354', withCopy(FOUR, 'slide-3')],
  ['A12 B4', withoutSlide(FOUR, 'slide-3')],
  ['B34', withoutSlide(withoutSlide(FOUR, 'slide-1'), 'slide-2')],
  ['A1234', withChange(FOUR, 'slide-3', { chapter: undefined })],
  ['A1 C2 B34', LONE],
  ['C2 A1 B34', withMove(LONE, 'slide-2', 0)],
  ['C2 B34 A1', withMove(LONE, 'slide-1', 3)],
  ['A1 B3 C2 B4', withMove(LONE, 'slide-2', 2)],
  ['A1 B34 C2', withMove(withMove(LONE, 'slide-2', 2), 'slide-2', 3)],
  ['A12 B34', withRetake(FOUR, 'slide-2', take(2, 9))],
  ['A1', withNewSlide(EMPTY, TITLE)],
])('presents %s', (expected, recording) => {
  expect(presented(recording)).toBe(expected);
  expect(presented(fromFile(recording)!)).toBe(expected);
});

it("keeps the teacher's words in a retake, and replaces the proposed ones", () => {
  const own = { title: 'Mine', command: '', notes: 'Ask first.' };
  const edited = withChange(FOUR, 'slide-3', { ...own, thumbnail: 'data:image/old' });
  const { slides } = withRetake(withRetake(edited, 'slide-3', take(2, 8)), 'slide-3', take(3, 9));
  expect(slides[2]).toMatchObject({ ...own, id: 'slide-3', text: 'text 9', thumbnail: undefined });
  expect(slides[1]).toBe(FOUR.slides[1]);
});

it('drops a run with its last slide', () => {
  const retaken = withRetake(FOUR, 'slide-2', take(2, 9));
  expect(retaken.runs).toHaveLength(2);
  expect(withoutSlide(retaken, 'slide-2').runs).toEqual(FOUR.runs);
  expect(withRetake(retaken, 'slide-2', take(1, 2)).runs).toEqual(FOUR.runs);
});

it('writes a question with the answer that the teacher has marked', () => {
  const question = { options: ['Two', '3'], answer: 1, explanation: 'It is replaced.' };
  const slide = { ...TITLE, ...take(1, 2).moment, ...question, kind: 'question' } as const;
  expect(lectureOutline(lectureOf(withNewSlide(FOUR, slide, 0)))[0]!.step).toMatchObject({
    options: [{ text: 'Two' }, { value: 'B', text: '3' }],
    answer: 'B',
    after: 'It is replaced.',
    at: slide.at,
  });
});

it("tells apart a built-in experiment, a teacher's own and a manifest of the same name", () => {
  const builtIn = { ...TITLE, kind: 'experiment', experiment: 'deploy' } as const;
  const own = { ...builtIn, source: 'id: deploy\n', values: { image: '1.30' } };
  const { files, chapters } = lectureOf(withNewSlide(withNewSlide(FOUR, builtIn), own));
  expect(files).toEqual({ 'deploy-2': 'name: deploy', 'deploy-3': own.source });
  expect(chapters[0]!.steps.slice(-2)).toMatchObject([
    { experiment: 'deploy' },
    { experiment: 'deploy-3', values: own.values },
  ]);
});

it.each([
  ['name: deploy', 'sleep 9'],
  ['my own line', 'my own line'],
])('retakes a slide without a proposal: "%s" becomes "%s"', (command, expected) => {
  const migrated = withChange(FOUR, 'slide-1', { command, proposed: undefined });
  const { slides } = withRetake(migrated, 'slide-1', take(2, 9));
  expect(slides[0]).toMatchObject({ command: expected, text: 'text 1' });
});

it('recovers every kind of slide from the file', () => {
  const output = { at: '1s', lines: [1], columns: ['NAME'] };
  const fields = { output, yaml: { at: '1s' }, whole: true, hide: ['crash'] };
  const moment = { ...TITLE, ...take(1, 2).moment, evidence: { fields, callouts: [] } };
  const experiment = { ...TITLE, kind: 'experiment', experiment: 'deploy' } as const;
  const slides: NewSlide[] = [
    TITLE,
    { ...moment, kind: 'question', options: ['', '3'], answer: 1, explanation: 'Because.' },
    { ...moment, kind: 'moment', command: 'ls' },
    experiment,
    { ...experiment, experiment: 'own', source: '# Mine\nid: own\n', values: { image: '1.30' } },
  ];
  const recording = slides.reduce((all, slide) => withNewSlide(all, slide), FOUR);
  const recovered = fromFile(recording)!;
  expect(recovered.slides.slice(4)).toEqual(recording.slides.slice(4));
  expect(lectureSource(recovered)).toBe(lectureSource(recording));
});

it.each([
  [['a', ' ', 'c', ''], 2, ['a', 'c'], 'B'],
  [['a', 'b', ''], 2, ['a', 'b', undefined], 'C'],
  [['', '', ''], 0, [undefined, undefined], 'A'],
])('leaves out the blank options of %j that it can', (options, answer, texts, letter) => {
  const slide = {
    ...TITLE,
    ...take(1, 2).moment,
    options,
    answer,
    explanation: '',
    kind: 'question',
  } as const;
  expect(lectureOutline(lectureOf(withNewSlide(FOUR, slide, 0)))[0]!.step).toMatchObject({
    options: texts.map((text) => (text ? { text } : {})),
    answer: letter,
  });
});

it('pastes a copy after another slide', () => {
  const { slides } = withCopy(FOUR, 'slide-1', 'slide-3');
  expect(slides[3]).toMatchObject({ id: 'slide-5', title: 'title 1', chapter: undefined });
});

it('has a proposed text in both languages, also after its file is read, until the teacher edits it', () => {
  const { moment, proposed: plain } = take(1, 1);
  const translations = { en: '**title 1** text 1', ko: '**제목 1** 본문 1' };
  const slide = {
    kind: 'moment',
    ...moment,
    ...plain,
    proposed: { ...plain, translations },
  } as const;
  const recording = withNewSlide(withRun(EMPTY, take(1, 1)), slide);
  const textOf = (one: Recording) => lectureOf(one).chapters[0]!.steps[0]!.text;
  expect(textOf(recording)).toEqual(translations);
  expect(textOf(fromFile(recording)!)).toEqual(translations);
  expect(textOf(withChange(recording, 'slide-1', { text: 'Mine' }))).toBe('**title 1** Mine');
});

it('keeps earlier rules hidden when the teacher hides a callout', () => {
  const picture = { kind: 'tour', view: 'application', hide: ['taint'] };
  const evidence = { fields: { hide: ['Pod/default/web'] }, callouts: [] };
  const recording = withChange(FOUR, 'slide-1', { picture, evidence });
  for (const one of [recording, fromFile(recording)!])
    expect(lectureOf(one).chapters[0]!.steps[0]).toMatchObject({
      hide: ['taint', 'Pod/default/web'],
    });
});
