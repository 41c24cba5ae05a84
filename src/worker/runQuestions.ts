import type { RunInput } from '../protocol/RunInput.ts';
import { exchanges } from './run/exchanges.ts';
import { lastAction, lastActions } from './run/lastAction.ts';
import { lastChange } from './run/lastChange.ts';
import { checkSize, runHash } from './run/presetLimits.ts';
import type { Run } from './run/Run.ts';
import { encodeSnapshot } from './run/snapshot.ts';

function inputOf(run: Run): RunInput {
  return { config: run.cluster.config, commands: run.commands, until: run.stamp() };
}

/** The questions about the run itself. */
export const RUN_QUESTIONS = {
  /** State hash: 16 hexadecimal digits. */
  hash: ({ cluster }: Run): string => runHash(cluster),
  /** Virtual time, ms. */
  now: ({ cluster }: Run): number => cluster.sim.now / 1000,
  /** When the visitor changed something last, µs; 0: never. */
  lastChange: (run: Run): number => lastChange(run),
  /** What that change was. */
  lastAction: (run: Run) => lastAction(run),
  /** The newest changes, for the list in History. */
  lastActions: (run: Run) => lastActions(run),
  snapshot: ({ cluster, commands }: Run): Uint8Array => {
    checkSize(cluster, 'snapshot');
    return encodeSnapshot({ config: cluster.config, commands, cluster: cluster.save() });
  },
  /** Configuration, commands and moment of this run. */
  input: inputOf,
  /** Recorded commands with their responses, from which a lecture is written. */
  exchanges,
  /** The content of a share code. It is one question, because the clock may move between two. */
  sharedMoment: (run: Run) => ({ input: inputOf(run), hash: runHash(run.cluster) }),
};
