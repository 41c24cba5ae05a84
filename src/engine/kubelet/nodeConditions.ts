import type { NodeCondition } from '../api/core/node/fields.ts';

/** Inputs of a node's conditions. */
export interface NodeHealth {
  readonly memoryPressure: boolean;
  readonly diskPressure: boolean;
  /** Reason why the node is not ready; undefined when it is ready. */
  readonly notReady: string | undefined;
}

/** A condition and the Event that is recorded when it changes. */
export interface Verdict {
  readonly condition: NodeCondition;
  readonly event: string;
}

function pressure(
  type: string,
  on: boolean,
  bad: string,
  { good, texts }: { readonly good: string; readonly texts: readonly string[] },
) {
  const reason = on ? `Kubelet${bad}` : `Kubelet${good}`;
  const message = texts[on ? 0 : 1]!;
  return {
    condition: { type, status: on ? 'True' : 'False', reason, message },
    event: `Node${on ? bad : good}`,
  };
}

/**
 * Returns the conditions without times, in the kubelet's order.
 * Models: pkg/kubelet/nodestatus/setters.go
 */
function verdicts(h: NodeHealth): readonly Verdict[] {
  const ready = h.notReady === undefined;
  return [
    pressure('MemoryPressure', h.memoryPressure, 'HasInsufficientMemory', {
      good: 'HasSufficientMemory',
      texts: [
        'kubelet has insufficient memory available',
        'kubelet has sufficient memory available',
      ],
    }),
    pressure('DiskPressure', h.diskPressure, 'HasDiskPressure', {
      good: 'HasNoDiskPressure',
      texts: ['kubelet has disk pressure', 'kubelet has no disk pressure'],
    }),
    pressure('PIDPressure', false, 'HasInsufficientPID', {
      good: 'HasSufficientPID',
      texts: ['kubelet has insufficient PID available', 'kubelet has sufficient PID available'],
    }),
    {
      condition: {
        type: 'Ready',
        status: ready ? 'True' : 'False',
        reason: ready ? 'KubeletReady' : 'KubeletNotReady',
        message: h.notReady ?? 'kubelet is posting ready status',
      },
      event: ready ? 'NodeReady' : 'NodeNotReady',
    },
  ] as readonly Verdict[];
}

/** Returns the current conditions, and the Events for the changes since `old`. */
export function nodeConditions(
  h: NodeHealth,
  old: readonly NodeCondition[],
  now: string,
): { readonly conditions: readonly NodeCondition[]; readonly events: readonly string[] } {
  const events: string[] = [];
  const conditions: NodeCondition[] = [];
  for (const { condition, event } of verdicts(h)) {
    const before = old.find((c) => c.type === condition.type);
    const same = before?.status === condition.status;
    // Ready records an Event only when it changes, not when it is first set.
    if (!same && (before || condition.type !== 'Ready')) events.push(event);
    const since = same ? (before?.lastTransitionTime ?? now) : now;
    conditions.push({ ...condition, lastHeartbeatTime: now, lastTransitionTime: since });
  }
  return { conditions, events };
}

/** Whether conditions differ in more than the time of their heartbeat. */
export function conditionsChanged(
  old: readonly NodeCondition[],
  now: readonly NodeCondition[],
): boolean {
  return now.some((c) => {
    const before = old.find((o) => o.type === c.type);
    return (
      before?.status !== c.status || before?.reason !== c.reason || before?.message !== c.message
    );
  });
}
