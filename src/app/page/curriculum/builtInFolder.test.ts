import { expect, it } from 'vitest';
import { BUILT_IN_COURSES } from '../../../course/lessons/builtInCourses.ts';
import { builtInFolder } from './builtInFolder.ts';

it.each(BUILT_IN_COURSES)('finds each lesson of $id by its id', async ({ lessons, sources }) => {
  for (const [index, { id }] of lessons.entries())
    expect((await builtInFolder(id))?.[`${id}.yaml`], id).toBe(sources[index]);
});

it('finds no course for an unknown lesson', async () => {
  expect(await builtInFolder('unknown')).toBeUndefined();
});
