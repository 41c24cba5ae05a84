import { withTexts } from '../../base/i18n/withTexts.ts';

export const load = withTexts(['lessons'], async () => (await import('./Lessons.tsx')).Lessons);
