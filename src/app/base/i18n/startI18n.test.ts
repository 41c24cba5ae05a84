import i18next from 'i18next';
import { expect, it, vi } from 'vitest';
import { startI18n } from './startI18n.ts';

it.each(['en', 'ko'] as const)('spells out control characters of values in %s', async (lang) => {
  vi.stubGlobal('document', { documentElement: {} });
  await startI18n(lang);
  i18next.addResource(lang, 'frame', 'sentence', '{{name}} is missing');
  expect(i18next.t('sentence', { name: 'a\u202eb' })).toBe('a\\u202eb is missing');
});
