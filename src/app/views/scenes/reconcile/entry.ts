import { withTexts } from '../../../base/i18n/withTexts.ts';
import { reconciliationOf } from '../sceneHops.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { sceneSource } from '../SceneEntry.ts';

const code = withTexts(
  ['sketch', 'reconcile'],
  async () => (await import('./reconcileScene.tsx')).reconcileScene,
);

export const reconcile = {
  code,
  view: 'application',
  explain(hop, hops, hasOwner) {
    const question = reconciliationOf(hop, hops, hasOwner);
    return question && sceneSource(code, (order) => order(question), { at: hop.at });
  },
} satisfies SceneEntry;

declare global {
  interface TextFiles {
    reconcile: typeof import('./reconcile.en.json');
  }
}
