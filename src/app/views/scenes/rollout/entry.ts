import { withTexts } from '../../../base/i18n/withTexts.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { sceneSource } from '../SceneEntry.ts';

const code = withTexts(['rollout'], async () => (await import('./rolloutScene.tsx')).rolloutScene);

export const rollout: SceneEntry = {
  code,
  view: 'application',
  find: ({ select }) =>
    sceneSource(code, async (order) =>
      (await import('./readRollout.ts')).readRollout(order, select),
    ),
};
