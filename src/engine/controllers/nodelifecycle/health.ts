import type { Lease } from '../../api/coordination/lease/fields.ts';
import type { Node, NodeCondition } from '../../api/core/node/fields.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import type { SimTime } from '../../sim/time.ts';
import { NOT_READY, UNREACHABLE } from '../common/taints.ts';
import { hasNoExecute } from './nodeTaints.ts';
import { zoneOf } from './zones.ts';

/** `--node-monitor-grace-period` and `--node-startup-grace-period`. */
export interface GracePeriods {
  readonly graceUs: number;
  readonly startupGraceUs: number;
}

/** Conditions that become Unknown together. */
const MONITORED = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

/** A node's last observed health, with times by the controller's clock. */
export interface Health {
  /** When a heartbeat or a renewal was last seen. */
  readonly probedAt: SimTime;
  /** `lastHeartbeatTime` of Ready as last seen; undefined without that condition. */
  readonly heartbeat: string | undefined;
  readonly renewTime: string | undefined;
  /** Ready as last seen. */
  readonly ready: string | undefined;
}

/** Returns the Ready condition. */
export function readyOf(node: Node): NodeCondition | undefined {
  return node.status?.conditions?.find((c) => c.type === 'Ready');
}

/** The fields of a Node that every check reads. */
export interface MonitoredNode extends Pick<Health, 'heartbeat' | 'ready'> {
  readonly node: Node;
  readonly name: string;
  readonly zone: string;
  readonly leaseKey: string;
  /** Whether it has one of this controller's NoExecute taints. */
  readonly isTainted: boolean;
}

/** Reads the monitored fields of a Node. */
export function monitoredNode(node: Node): MonitoredNode {
  const name = node.metadata?.name ?? '';
  const ready = readyOf(node);
  return {
    node,
    name,
    zone: zoneOf(node),
    leaseKey: `kube-node-lease/${name}`,
    isTainted: hasNoExecute(node, UNREACHABLE) || hasNoExecute(node, NOT_READY),
    heartbeat: ready?.lastHeartbeatTime,
    ready: ready?.status,
  };
}

/**
 * Returns the updated health. A changed heartbeat or a renewed Lease counts as alive.
 * Models: pkg/controller/nodelifecycle tryUpdateNodeHealth
 */
export function looked(
  old: Health | undefined,
  { heartbeat, ready }: MonitoredNode,
  lease: Lease | undefined,
  now: SimTime,
): Health {
  const renewTime = lease?.spec?.renewTime;
  const renewed = renewTime !== undefined && (old?.renewTime ?? '') < renewTime;
  const beaten = heartbeat !== old?.heartbeat;
  if (old && !renewed && !beaten && old.ready === ready) return old;
  const probedAt = !old || renewed || beaten ? now : old.probedAt;
  return { probedAt, heartbeat, renewTime: renewTime ?? old?.renewTime, ready };
}

/** Whether nothing was seen of a node for too long. */
export function isOverdue(h: Health, node: Node, now: SimTime, periods: GracePeriods): boolean {
  const { graceUs, startupGraceUs } = periods;
  if (now <= h.probedAt + Math.min(graceUs, startupGraceUs)) return false;
  return now > h.probedAt + (readyOf(node) ? graceUs : startupGraceUs);
}

/** Sets a node's conditions to Unknown; returns the same node when they already are. */
export function withUnknown(node: Node, now: SimTime): Node {
  const old = node.status?.conditions ?? [];
  let conditions = old;
  for (const type of MONITORED) {
    const c = conditions.find((x) => x.type === type);
    if (c?.status === 'Unknown') continue;
    const lastTransitionTime = rfc3339(now);
    const made: NodeCondition = c
      ? {
          ...c,
          status: 'Unknown',
          reason: 'NodeStatusUnknown',
          message: 'Kubelet stopped posting node status.',
          lastTransitionTime,
        }
      : {
          type,
          status: 'Unknown',
          reason: 'NodeStatusNeverUpdated',
          message: 'Kubelet never posted node status.',
          lastHeartbeatTime: node.metadata!.creationTimestamp!,
          lastTransitionTime,
        };
    conditions = c ? conditions.map((x) => (x === c ? made : x)) : [...conditions, made];
  }
  return conditions === old ? node : { ...node, status: { ...node.status, conditions } };
}
