import { withTexts } from '../../../base/i18n/withTexts.ts';
import type { SceneEntry } from '../SceneEntry.ts';

const code = withTexts(['path'], () => import('./requestScene.tsx'));

export const request: SceneEntry = {
  view: 'traffic',
  find: async ({ requests }) => (await code()).requestScene(requests),
};
