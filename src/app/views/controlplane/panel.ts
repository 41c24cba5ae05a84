import { withTexts } from '../../base/i18n/withTexts.ts';

export const load = withTexts(
  ['controlplane'],
  async () => (await import('./ControlPlaneLab.tsx')).ControlPlaneLab,
);
