import { withTexts } from '../../../base/i18n/withTexts.ts';
import type { SceneEntry } from '../SceneEntry.ts';

const code = withTexts(['rollout'], () => import('./rolloutScene.tsx'));

export const rollout: SceneEntry = {
  code,
  view: 'application',
  find: async ({ select }, order) => (await code()).rolloutScene(order, select),
};
