import type { Replication } from '../../../../protocol/scenes.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';

/** The hops of a write to etcd. */
const WRITES = /^(?:store$|raft\.|refused\.unconfirmed)/;

export const entry: SceneEntry<Replication> = {
  explain: ({ code, row, at }) =>
    WRITES.test(code)
      ? sceneSource(codeOf('write'), (order) => order({ ask: 'replication', row }), { at })
      : undefined,
};
