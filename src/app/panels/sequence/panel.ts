import { withTexts } from '../../base/i18n/withTexts.ts';

export const load = withTexts(['sequence'], async () => (await import('./Sequence.tsx')).Sequence);
