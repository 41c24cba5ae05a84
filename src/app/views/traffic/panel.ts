import { withTexts } from '../../base/i18n/withTexts.ts';

export const load = withTexts(
  ['lab', 'race'],
  async () => (await import('./TrafficLab.tsx')).TrafficLab,
);
