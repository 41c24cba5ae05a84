import { withTexts } from '../../../base/i18n/withTexts.ts';
import { isWrite } from '../sceneHops.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { sceneSource } from '../SceneEntry.ts';

const code = withTexts(
  ['sketch', 'write'],
  async () => (await import('./writeScene.tsx')).writeScene,
);

export const write = {
  code,
  explain: (hop) =>
    isWrite(hop)
      ? sceneSource(code, (order) => order({ ask: 'replication', row: hop.row }), { at: hop.at })
      : undefined,
} satisfies SceneEntry;

declare global {
  interface TextFiles {
    write: typeof import('./write.en.json');
  }
}
