import { withTexts } from '../../base/i18n/withTexts.ts';

export const load = withTexts(
  ['lab', 'race', 'trafficView'],
  async () => (await import('./TrafficLab.tsx')).TrafficLab,
);
