import {
  ALL_SCENARIOS,
  KUBEADM_SCENARIOS,
  MIXED,
  scenarioConfig,
} from '../../course/scenarios/scenarios.ts';
import type { Clusters, SendOrder } from './Clusters.ts';

/** What holds the profiles: the page's worker, or the library's driver in Node. */
export interface ProfileHost {
  readonly order: SendOrder;
  readonly hasMachine: Clusters['hasMachine'];
  /** Is called after another profile was opened. */
  readonly onOpen: (name: string) => void;
  /** Is called after the cluster of a profile was deleted. */
  readonly onRemove: (name: string) => void;
}

/** Implements the profiles of `minikube` by orders to a host. */
export function profileClusters({ order, hasMachine, onOpen, onRemove }: ProfileHost): Clusters {
  return {
    list: () => order({ ask: 'profiles' }),
    async open(name) {
      await order({ ask: 'openProfile', name });
      onOpen(name);
    },
    /** Starts the largest scenario that fits and adds the remaining workers. */
    async start(name, { controlPlanes, workers, kubeProxy }) {
      const from = ALL_SCENARIOS.findLast(
        (s) =>
          !s.preset &&
          s !== MIXED &&
          s.kubeProxy === kubeProxy &&
          !KUBEADM_SCENARIOS.includes(s) &&
          s.controlPlanes.length === controlPlanes &&
          s.workers.length <= workers,
      )!;
      const { config } = await order({ ask: 'input' });
      await order({ ask: 'startProfile', name, config: scenarioConfig(from.id, config.seed + 1) });
      onOpen(name);
      for (let i = from.workers.length; i < workers; i++) {
        await order({ ask: 'command', command: { do: 'addWorker' } });
      }
    },
    async renew(name) {
      const { config } = await order({ ask: 'input' });
      const empty = config.preset ? scenarioConfig('default', config.seed) : config;
      await order({ ask: 'renewProfile', config: empty });
      onOpen(name);
      onRemove(name);
    },
    async remove(name) {
      await order({ ask: 'deleteProfile', name });
      onRemove(name);
    },
    order,
    hasMachine,
  };
}
