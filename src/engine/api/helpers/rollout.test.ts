import { expect, it } from 'vitest';
import { isRolloutComplete, rolloutOf } from './rollout.ts';

const REPLICAS = { replicas: 2, readyReplicas: 2, availableReplicas: 2 };

/** The counts that each kind needs for a complete rollout of two Pods. */
const COMPLETE = {
  Deployment: { ...REPLICAS, updatedReplicas: 2 },
  StatefulSet: { ...REPLICAS, updatedReplicas: 2 },
  ReplicaSet: REPLICAS,
  DaemonSet: {
    desiredNumberScheduled: 2,
    currentNumberScheduled: 2,
    updatedNumberScheduled: 2,
    numberReady: 2,
    numberAvailable: 2,
  },
};

it.each(Object.entries(COMPLETE))(
  'a %s is rolled out when every count is right',
  (kind, counts) => {
    const isComplete = (change: object, pods?: 'ready'): boolean => {
      const status = { observedGeneration: 3, ...counts, ...change };
      const workload = { kind, metadata: { generation: 3 }, spec: { replicas: 2 }, status };
      return isRolloutComplete(rolloutOf(workload), pods);
    };
    expect(isComplete({})).toBe(true);
    expect(isComplete({ observedGeneration: 2 })).toBe(false);
    for (const field of Object.keys(counts)) {
      for (const wrong of [{ [field]: 1 }, { [field]: 3 }]) {
        expect(isComplete(wrong), field).toBe(/ready/i.test(field));
        expect(isComplete(wrong, 'ready'), field).toBe(/available/i.test(field));
      }
    }
  },
);
