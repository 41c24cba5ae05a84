import type { Passage } from '../../../../protocol/scenes.ts';
import { isPod } from '../../../base/story/actors.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';

/** The hops in which the API server checks or rejects a request. */
const CHECKS = /^(?:checked|webhook|refused\.(?!unconfirmed))/;

export const entry: SceneEntry<Passage> = {
  explain: ({ code, from, row, at }) =>
    CHECKS.test(code) || isPod(from)
      ? sceneSource(codeOf('gates'), (order) => order({ ask: 'passage', row }), { at })
      : undefined,
};
