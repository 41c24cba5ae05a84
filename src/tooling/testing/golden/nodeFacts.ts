import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { parseRfc3339, rfc3339, rfc3339Micro } from '../../../engine/sim/rfc3339.ts';
import type { SimTime } from '../../../engine/sim/time.ts';
import { MS, SECOND } from '../../../engine/sim/time.ts';
import { goDuration } from '../../../engine/go/duration.ts';

/** The output of `describe node`, and its time. */
export interface Described {
  readonly node: string;
  readonly at: SimTime;
  readonly text: string;
}

/** Maximum interval between a kubelet's Lease renewals. */
const RENEWED_US = 12 * SECOND;

/** Range of the node controller's wait for a renewal; it checks every 5 s. */
const GRACE_US = [50 * SECOND, 60 * SECOND] as const;

/** The node controller observes a Node within this time. */
const REGISTERED_US = 6 * SECOND;

/** Returns a time taken from the text if it is in the plausible range, or else the range's end. */
function within(printed: SimTime | undefined, from: SimTime, to: SimTime): SimTime {
  return printed !== undefined && printed >= from && printed <= to ? printed : to;
}

function timeOf(text: unknown): SimTime {
  return parseRfc3339(String(text)) ?? 0;
}

function leaseOf(node: Node, d: Described): KubeObject {
  const name = node.metadata?.name ?? '';
  const ready = node.status?.conditions?.find((c) => c.type === 'Ready');
  const lost = ready?.status === 'Unknown' ? timeOf(ready.lastTransitionTime) : undefined;
  const from = lost === undefined ? d.at - RENEWED_US : lost - GRACE_US[1];
  const to = lost === undefined ? d.at : lost - GRACE_US[0];
  const printed = /RenewTime: +(.*)/.exec(d.text)?.[1];
  const renewed = within(printed === undefined ? undefined : Date.parse(printed) * MS, from, to);
  const metadata = { name, namespace: 'kube-node-lease', uid: `lease-${name}` };
  const spec = { holderIdentity: name, leaseDurationSeconds: 40, renewTime: rfc3339Micro(renewed) };
  return { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec } as KubeObject;
}

function eventOf(node: Node, reason: string, message: string, at: SimTime): KubeObject {
  const { name = '', uid } = node.metadata ?? {};
  const time = rfc3339(at);
  return {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: `${name}.${reason}`, namespace: 'default', uid: `${reason}-${name}` },
    involvedObject: { kind: 'Node', name, uid, apiVersion: 'v1' },
    reason,
    message,
    source: { component: 'node-controller' },
    firstTimestamp: time,
    lastTimestamp: time,
    count: 1,
    type: 'Normal',
  } as unknown as KubeObject;
}

function eventsOf(node: Node, d: Described): readonly KubeObject[] {
  const name = node.metadata?.name ?? '';
  const made = timeOf(node.metadata?.creationTimestamp);
  const age = goDuration(/RegisteredNode +(\S+)/.exec(d.text)?.[1] ?? '');
  const printed = age === undefined ? undefined : Math.floor(d.at / SECOND) * SECOND - age;
  const at = within(printed, made, made + REGISTERED_US);
  const text = `Node ${name} event: Registered Node ${name} in Controller`;
  const registered = eventOf(node, 'RegisteredNode', text, at);
  const ready = node.status?.conditions?.find((c) => c.type === 'Ready');
  if (ready?.status !== 'Unknown') return [registered];
  const lost = timeOf(ready.lastTransitionTime);
  const status = `Node ${name} status is now: NodeNotReady`;
  return [registered, eventOf(node, 'NodeNotReady', status, lost)];
}

/**
 * Returns the Lease and events of each described Node, which are in namespaces that recordings
 * omit. Renewal and registration times are random within a few seconds, so they are taken from the
 * text.
 */
export function nodeFacts(
  state: readonly KubeObject[],
  described: readonly Described[],
): readonly KubeObject[] {
  const leased = state.some((o) => o.kind === 'Lease');
  return described.flatMap((d) => {
    const node = state.find((o) => o.kind === 'Node' && o.metadata?.name === d.node);
    if (!node) return [];
    return [...(leased ? [] : [leaseOf(node, d)]), ...eventsOf(node, d)];
  });
}
