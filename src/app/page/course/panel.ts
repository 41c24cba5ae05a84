import { withTexts } from '../../base/i18n/withTexts.ts';

export const load = withTexts(
  ['lessons', 'coursePage'],
  async () => (await import('./Lessons.tsx')).Lessons,
);
