import { withTexts } from '../../base/i18n/withTexts.ts';

export const load = withTexts(['access'], async () => (await import('./Access.tsx')).Access);
