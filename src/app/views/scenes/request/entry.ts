import { withTexts } from '../../../base/i18n/withTexts.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { sceneSource } from '../SceneEntry.ts';

const code = withTexts(['path'], async () => (await import('./requestScene.tsx')).requestScene);
const readers = () => import('./readRequest.ts');

export const request: SceneEntry = {
  code,
  view: 'traffic',
  find: ({ requests, path }) =>
    sceneSource(code, async (order) => (await readers()).readRequest(order, requests, path)),
};

const legCode = withTexts(['path', 'legs'], () => import('./legScene.tsx'));

/** Returns the entry of the leg before or after the Service. */
export function legEntry(leg: 'name' | 'network'): SceneEntry {
  return {
    code: legCode,
    view: 'traffic',
    leg,
    find: () =>
      sceneSource(
        async () => (await legCode()).legScene.bind(undefined, leg),
        async (order) => (await readers()).readLeg(order, leg),
      ),
  };
}
