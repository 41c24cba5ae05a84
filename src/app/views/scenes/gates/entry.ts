import type { Passage } from '../../../../protocol/scenes.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';

/** The hops in which the API server checks or rejects a request. */
const CHECKS = /^(?:checked|refused\.(?!unconfirmed))/;

export const entry: SceneEntry<Passage> = {
  explain: ({ code, row, at }) =>
    CHECKS.test(code)
      ? sceneSource(codeOf('gates'), (order) => order({ ask: 'passage', row }), { at })
      : undefined,
};
