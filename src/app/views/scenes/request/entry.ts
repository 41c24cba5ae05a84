import { withTexts } from '../../../base/i18n/withTexts.ts';
import type { SceneEntry } from '../SceneEntry.ts';

const code = withTexts(['path'], () => import('./requestScene.tsx'));

export const request: SceneEntry = {
  code,
  view: 'traffic',
  find: async ({ requests, path }, order) => (await code()).requestScene(order, requests, path),
};

const legCode = withTexts(['path', 'legs'], () => import('./legScene.tsx'));

/** Returns the entry of the leg before or after the Service. */
export function legEntry(leg: 'name' | 'network'): SceneEntry {
  return {
    code: legCode,
    view: 'traffic',
    leg,
    find: async (_, order) => (await legCode()).legScene(order, leg),
  };
}
