import { withTexts } from '../../base/i18n/withTexts.ts';

/** Loads `ExperimentView` with its texts. */
export const loadExperimentView = withTexts(
  ['experiment', 'comparison', 'beforeAfter', 'guess'],
  async () => (await import('./ExperimentView.tsx')).ExperimentView,
);
