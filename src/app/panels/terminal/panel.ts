import { withTexts } from '../../base/i18n/withTexts.ts';

export const load = withTexts(
  ['terminal', 'shellHints'],
  async () => (await import('./Terminal.tsx')).Terminal,
);
