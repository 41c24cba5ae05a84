import { withTexts } from '../../base/i18n/withTexts.ts';

export const load = withTexts(['timeline'], async () => (await import('./Timeline.tsx')).Timeline);
