import i18next from 'i18next';
import type { useTranslation } from 'react-i18next';
import { expect, it, vi } from 'vitest';
import { computedKey, translate } from '../kit/translate.ts';
import { startI18n } from './startI18n.ts';

it.each(['en', 'ko'] as const)('spells out control characters of values in %s', async (lang) => {
  vi.stubGlobal('document', { documentElement: {} });
  await startI18n(lang);
  i18next.addResource(lang, 'frame', 'nameCopied', '{{name}} is missing');
  expect(translate('frame:nameCopied', { name: 'a\u202eb' })).toBe('a\\u202eb is missing');
});

it('shows the default for a key that has no text', async () => {
  vi.stubGlobal('document', { documentElement: {} });
  await startI18n('en');
  expect(translate('frame:mode.own', { defaultValue: 'own' })).toBe('own');
  expect(translate('frame:mode.own', { defaultValue: '' })).toBe('');
});

it('fails the type check for a wrong key, which would be shown as it is', async () => {
  vi.stubGlobal('document', { documentElement: {} });
  await startI18n('en');
  const t = i18next.getFixedT(null, 'frame') as ReturnType<typeof useTranslation<'frame'>>['t'];
  const tab: string = 'cluster';
  expect([t('close'), t(computedKey(`frame:tab.${tab}`))]).toEqual(['Close', 'Cluster']);
  expect([
    // @ts-expect-error -- a misspelled key
    t('clse'),
    // @ts-expect-error -- a key of another namespace
    t('myCluster', { ns: 'story' }),
    // @ts-expect-error -- any string
    t(`unknown.${tab}`),
    // @ts-expect-error -- no key has this prefix
    t(computedKey(`frame:tabs.${tab}`)),
  ]).toEqual(['clse', 'myCluster', 'unknown.cluster', 'tabs.cluster']);
});
