import { expect, it } from 'vitest';
import { BUILT_IN_COURSES } from '../../../../course/lessons/builtInCourses.ts';
import { imagesAskedFor, kindsWrittenIn, waitsForApply } from './taskCompletion.ts';

const named = (id: string) =>
  BUILT_IN_COURSES.flatMap(({ lessons }) => lessons).find((lesson) => lesson.id === id)!;

it.each([
  ['write-pod', [['stefanprodan/podinfo:6.14.0'], []]],
  ['write-probes', [[], ['stefanprodan/podinfo:6.14.1']]],
  ['write-blog', [['wordpress:7'], [], ['mariadb:12.3'], []]],
])('finds the images that the tasks of %s name', (id, images) => {
  expect(named(id).tasks.slice(0, images.length).map(imagesAskedFor)).toEqual(images);
});

it('finds the kinds that lessons have the learner write', () => {
  expect(kindsWrittenIn(['write-pod', 'write-deployment'].map(named))).toEqual([
    'Pod',
    'Deployment',
  ]);
});

it('waits for Apply only in the tasks that write a manifest', () => {
  const { tasks } = named('write-controller');
  expect(tasks.filter(waitsForApply).map(({ id }) => id)).toEqual(['role', 'use']);
});
