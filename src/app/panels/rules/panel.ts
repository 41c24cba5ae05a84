import { withTexts } from '../../base/i18n/withTexts.ts';

export const load = withTexts(
  ['rules', 'kernel', 'lab'],
  async () => (await import('./Rules.tsx')).Rules,
);
