import type { Pod } from '../engine/api/core/pod/fields.ts';
import type { PodOutline } from '../protocol/PodOutline.ts';
import { OUTLINED_PODS_MAX } from '../protocol/PodOutline.ts';
import type { RunInput } from '../protocol/RunInput.ts';
import { fullNameOf } from './read/StoredObjects.ts';
import { exchanges } from './run/exchanges.ts';
import { dnsFault } from './run/dnsFault.ts';
import { actionBefore, lastAction, lastActions } from './run/lastAction.ts';
import { lastChange } from './run/lastChange.ts';
import { checkSize, runHash } from './run/presetLimits.ts';
import type { Run } from './run/Run.ts';
import { encodeSnapshot } from './run/snapshot.ts';
import { storedObjects } from './simulated/EtcdSource.ts';
import type { Counterparts, Mention } from '../engine/api/counterparts.ts';
import { findCounterparts } from '../engine/operations/replay/findCounterparts.ts';

function inputOf(run: Run): RunInput {
  return { config: run.cluster.config, commands: run.commands, until: run.stamp() };
}

function podOutline({ cluster }: Run): PodOutline | undefined {
  const stored = storedObjects(cluster);
  if (stored.count('pods', '') - stored.count('pods', 'kube-system') > OUTLINED_PODS_MAX)
    return undefined;
  const pods = (stored.list('pods') as readonly Pod[]).filter(
    (pod) => pod.metadata?.namespace !== 'kube-system',
  );
  return Object.fromEntries(
    pods.map((pod) => [
      fullNameOf(pod),
      [pod.spec?.nodeName, pod.status?.phase].filter(Boolean).join(', '),
    ]),
  );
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
  /** The fault of CoreDNS that the user has caused and not repaired. */
  dnsFault: (run: Run) => dnsFault(run.commands),
  /** The last action up to a time, which a new slide is about. */
  actionBefore: (run: Run, q: { readonly at: number }) => actionBefore(run, q.at),
  snapshot: ({ cluster, commands }: Run): Uint8Array => {
    checkSize(cluster, 'snapshot');
    return encodeSnapshot({ config: cluster.config, commands, cluster: cluster.save() });
  },
  /** Configuration, commands and moment of this run. */
  input: inputOf,
  /** Recorded commands with their responses, from which a lecture is written. */
  exchanges,
  /** What a replay is compared by if its hash differs. Undefined if there are too many Pods. */
  podOutline,
  /** The present names of what a recording mentions. By default, those of the replay are known. */
  counterparts: (run: Run, q: Mention & { readonly known?: Counterparts }): Counterparts =>
    findCounterparts(run.cluster, q, q.known ?? run.translation.names),
  /** The commands of another engine that had no effect in this replay. */
  missedCommands: (run: Run) => run.translation.misses,
  /** The content of a share code. It is one question, because the clock may move between two. */
  sharedMoment: (run: Run) => ({
    input: inputOf(run),
    hash: runHash(run.cluster),
    pods: podOutline(run),
  }),
};
