import i18next from 'i18next';
import { expect, it } from 'vitest';
import { TEMPLATES } from '../../../course/scenarios/templates.ts';
import { templateText } from './templateText.ts';

it('has every comment of the templates in Korean (templateComments.ko.json)', async () => {
  await i18next.init({ lng: 'ko' });
  const texts = await Promise.all(TEMPLATES.map(({ id }) => templateText(id)));
  const comments = texts.flatMap((text) => text.match(/# .*/g) ?? []);
  expect(comments.length).toBeGreaterThan(0);
  expect(comments.filter((comment) => !/[가-힣]/.test(comment))).toEqual([]);
});
