import { withTexts } from '../../../base/i18n/withTexts.ts';
import { meetsGates } from '../sceneHops.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { sceneSource } from '../SceneEntry.ts';

const code = withTexts(
  ['sketch', 'gates'],
  async () => (await import('./gatesScene.tsx')).gatesScene,
);

export const gates = {
  code,
  explain: (hop) =>
    meetsGates(hop)
      ? sceneSource(code, (order) => order({ ask: 'passage', row: hop.row }), { at: hop.at })
      : undefined,
} satisfies SceneEntry;

declare global {
  interface TextFiles {
    gates: typeof import('./gates.en.json');
  }
}
