import { expect, it, vi } from 'vitest';
import { OWN } from '../../../../course/lessons/course/Syllabus.ts';
import { mayNeverEnd } from './mayNeverEnd.ts';

vi.mock('../../curriculum/catalogue.ts', () => ({ DRAFT: 'draft' }));

it('suspects a slow check only in a lesson that a user wrote', () => {
  expect(['draft', `${OWN}week-1`, 'basics'].map(mayNeverEnd)).toEqual([true, true, false]);
});
