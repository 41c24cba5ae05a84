import { withTexts } from '../../../base/i18n/withTexts.ts';
import { evenFor } from './evenFor.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { sceneSource } from '../SceneEntry.ts';

const code = withTexts(['even'], async () => (await import('./evenScene.tsx')).evenScene);

const source = sceneSource(code, async (order) => {
  const { members } = await order({ ask: 'controlPlane' });
  return order({ ask: 'losses', even: evenFor(members.length) });
});

/** Loads the scene that compares an even number of members with the odd number below it. */
export const loadEven = () => source.load();

export const even = { code, find: () => source } satisfies SceneEntry;

declare global {
  interface TextFiles {
    even: typeof import('./even.en.json');
  }
}
