import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { BUILT_IN_COURSES } from './builtInCourses.ts';
import { readOwnCourse } from './course/readOwnCourse.ts';
import { readRevision } from './course/revision.ts';
import { readExperiment } from './experiment/readExperiment.ts';
import { lectureOutline } from './lecture/outline.ts';
import { readLecture } from './lecture/readLecture.ts';
import { mergeProgress, PROGRESS, PROGRESS_FORMAT } from './Progress.ts';
import { readProgress } from './readProgress.ts';
import { readLesson } from './readLesson.ts';

const sample = (name: string): string =>
  readFileSync(new URL(`../../../e2e/recordings/released/${name}`, import.meta.url), 'utf8');

describe('a file of a release', () => {
  it('opens as a lesson', () => {
    expect(readLesson(sample('b1485f92.lesson.yaml'))).toMatchObject({
      value: { title: { ko: '예제 C' }, tasks: [{ id: 'mend' }, { id: 'join' }] },
    });
  });

  it('opens as a lecture', () => {
    const steps = [{ id: 'make', notes: 'Point at the map.' }, { id: 'ask' }, { id: 'end' }];
    expect(readLecture(sample('b1485f92.lecture.yaml'))).toMatchObject({
      value: { chapters: [{ steps }] },
    });
  });

  it('opens as a recorded lecture', () => {
    const steps = [
      { notes: 'Ask where the Pods run.' },
      { scene: 'rollout', do: [{ run: 'kubectl set image deploy/web *=nginx:1.28' }] },
      { show: 'matrix' },
      { do: [{ command: { do: 'addWorker' } }, { request: 'GET /api/v1/nodes/worker-4' }] },
    ];
    expect(readLecture(sample('1.1.0.lecture.yaml'))).toMatchObject({
      value: { chapters: [{ steps }], files: { 'app-env': 'greeting=안녕\n' } },
    });
  });

  it('opens as a revised lecture, in the order of presentation', () => {
    const read = readLecture(sample('1.2.0.lecture.yaml'));
    expect('value' in read && lectureOutline(read.value).map(({ step }) => step)).toMatchObject([
      { id: 'slide-2', notes: '왜 멈췄을까요?', yaml: { at: expect.any(Number) } },
      { id: 'slide-1', output: { at: expect.any(Number) } },
      { kind: 'title' },
      { kind: 'question', answer: 'B' },
      { experiment: 'week-4' },
    ]);
  });

  it('opens as an experiment', () => {
    expect(readExperiment(sample('1.2.0.experiment.yaml'))).toMatchObject({
      value: { id: 'week-4', controls: [{ id: 'delay' }] },
    });
  });

  it.each(['b1485f92', '1.0.0', '1.3.0', '1.4.0'])(
    'opens as the whole progress of %s',
    (release) => {
      const text = sample(`${release}.progress.json`);
      const stored = JSON.parse(text) as object;
      const read = readProgress(text);
      expect('value' in read && { format: 'kubarium-progress-1', ...read.value }).toMatchObject(
        stored,
      );
    },
  );
});

it('a blog that was finished in 1.4.0 stays finished, in the browser and in a file', () => {
  const { tasks } = BUILT_IN_COURSES.flatMap((c) => c.lessons).find((l) => l.id === 'write-blog')!;
  const all = expect.arrayContaining(tasks.map(({ id }) => `write-blog.${id}`));
  const done = ['write-blog.blog'];
  const none = v.parse(PROGRESS, {});
  expect(mergeProgress(none, { done })).toMatchObject({ done: all, helped: [] });
  expect(
    readProgress(JSON.stringify({ format: PROGRESS_FORMAT, done, helped: done })),
  ).toMatchObject({
    value: { done: all, helped: all },
  });
  const helped = ['write-blog.address'];
  expect(mergeProgress({ ...none, done: helped, helped }, { done })).toMatchObject({ helped });
});

describe('the course of 1.3.0', () => {
  const read = readOwnCourse({ 'course.yaml': sample('1.3.0.course.yaml') });
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const { file, items, lessons } = read.value;

  it('has its chapters and its lesson', () => {
    expect(file.chapters).toMatchObject([
      { use: 'why' },
      { use: 'services', practice: ['lesson/dns'], fix: [] },
      {
        id: 'week-5',
        part: 'Our servers',
        needs: ['services'],
        misconceptions: ['A ConfigMap starts a Pod.'],
        understand: ['talk.yaml'],
        predict: ['probe.yaml'],
        practice: ['실습.yaml'],
        optional: ['experiment/access'],
      },
    ]);
    expect(lessons).toMatchObject([{ id: 'lab', background: 'chapter-why/recap' }]);
  });

  it('has a lecture with prose, figures and further reading', () => {
    const steps = [
      { figure: { file: 'cover' }, prose: { en: 'Every Pod runs on a node.' } },
      { kind: 'figure', figure: { file: { en: 'rack', ko: 'cover' }, alt: 'A server' } },
      { explanation: 'A namespace starts without Pods.' },
      {
        points: ['A server is a node.', 'A node runs Pods.'],
        reading: [{ text: { ko: '개념' }, url: { ko: 'https://kubernetes.io/ko/docs/concepts/' } }],
      },
    ];
    const files = {
      cover: expect.stringMatching(/^<svg/),
      rack: expect.stringMatching(/^data:image\/png/),
    };
    expect(readLecture(items.get('talk.yaml')!.source)).toMatchObject({
      value: { chapters: [{ steps }], files },
    });
  });

  it('has an experiment with a prediction', () => {
    expect(readExperiment(items.get('probe.yaml')!.source)).toMatchObject({
      value: {
        predict: {
          text: 'Does the container still restart?',
          options: [{ id: 'none' }, { id: 'some' }],
        },
      },
    });
  });
});

it('opens the course of 1.4.0 with its revision and its writing lessons', () => {
  const text = sample('1.4.0.course.yaml');
  expect(readRevision(text)).toBeDefined();
  const write = {
    example: 'kind: ConfigMap',
    files: { 'site/note.yaml': '' },
    writes: { 'site/note.yaml': expect.stringContaining('name: note') },
    check: [{}, { inFiles: ['configmaps'] }],
  };
  expect(readOwnCourse({ 'course.yaml': text })).toMatchObject({
    value: {
      file: {
        edition: 2,
        chapters: [{ build: ['first.yaml', 'second.yaml'] }, { use: 'services' }],
      },
      lessons: [
        { project: 'site', tasks: [write] },
        { start: { check: [{ get: 'configmap/note' }] }, tasks: [{ check: [{ response: '^2' }] }] },
      ],
    },
  });
});
