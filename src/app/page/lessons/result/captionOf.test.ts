import { expect, it } from 'vitest';
import type { Lesson } from '../../../../course/lessons/Lesson.ts';
import { plainText } from '../../../../protocol/markup.ts';
import type { Picture } from '../../../base/picture/PictureEntry.ts';
import { onlyCounts, reachedGoals } from './captionOf.ts';

function goals(labels: readonly unknown[], language = 'en'): string {
  const lesson = { language: 'en', tasks: [{ check: labels.map((label) => ({ label })) }] };
  const record = { index: 0, vars: { pod: '**web**' } };
  return plainText(reachedGoals(lesson as unknown as Lesson, record, language));
}

it('After names the first two goals, with their variables as plain text', () => {
  const gone = { en: '${{ pod }} is gone', ko: '${{ pod }} 삭제됨' };
  expect(goals([gone, 'It stays so.', 'A third goal'])).toBe('**web** is gone. It stays so.');
  expect(goals([gone], 'ko')).toBe('**web** 삭제됨.');
  expect(goals([undefined])).toBe('');
});

it.each([
  [{ view: 'cluster' }, { pods: 3 }, true],
  [{ view: 'application' }, { problems: 0 }, true],
  [{ view: 'application' }, { problems: 1 }, false],
  [{ view: 'application' }, { problems: 0, lastStop: 'refused' }, false],
  [{ view: 'cluster', show: 'matrix' }, {}, false],
])('the sentence of %o with %o only counts Pods: %s', (picture, values, counts) => {
  expect(onlyCounts({ picture: picture as Picture, values })).toBe(counts);
});
