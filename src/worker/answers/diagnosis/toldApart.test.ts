import { expect, it } from 'vitest';
import type { Finding } from '../../../protocol/problems.ts';
import { GO_TO_LINE } from './actions.ts';
import { toldApart } from './toldApart.ts';

const WEB = 'Deployment/default/web';

const finding = (own: Partial<Finding> = {}): Finding => ({
  id: 'image-not-found',
  object: WEB,
  at: own.object ?? WEB,
  field: ['containers', 0],
  other: '',
  pods: [],
  tone: 'red',
  says: { en: 'Broken.', ko: '고장입니다.' },
  ...GO_TO_LINE,
  ...own,
});

it.each<[Partial<Finding>, string, string]>([
  [{ object: 'Pod/default/api' }, 'the Pod api', 'Pod api'],
  [{ object: 'Deployment/shop/web' }, 'the Deployment web in shop', 'shop의 Deployment web'],
  [
    { field: ['containers', 1] },
    '`containers[1]` of the Deployment web',
    'Deployment web의 `containers[1]`',
  ],
  [
    { other: 'Secret/default/db' },
    '`containers[0]` of the Deployment web and the Secret db',
    'Deployment web의 `containers[0]`, Secret db',
  ],
])('says how a problem with %j differs', (own, en, ko) => {
  expect(toldApart([finding(), finding(own)])[1]!.says).toEqual({
    en: `Broken. This is about ${en}.`,
    ko: `고장입니다. ${ko}에 관한 문제입니다.`,
  });
});

it('tells apart what reads the same only in Korean', () => {
  const other = finding({ object: 'Pod/default/api', says: { en: 'Down.', ko: '고장입니다.' } });
  expect(new Set(toldApart([finding(), other]).map(({ says }) => says.ko)).size).toBe(2);
});

it('drops a repetition, and leaves different sentences as they are', () => {
  const other = finding({ says: { en: 'Slow.', ko: '느립니다.' } });
  expect(toldApart([finding(), other, finding()])).toEqual([finding(), other]);
});
