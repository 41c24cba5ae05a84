import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { AppCall } from '../../../protocol/application.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { selectsPod } from '../../read/podSelector.ts';
import { targetPortsIn } from '../../read/targetPortsIn.ts';
import type { Workload } from '../../read/Workload.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Connection } from './Connection.ts';
import { gatePassage, passageOf } from './Connection.ts';
import type { End } from './Party.ts';
import { dnsParty, endOf } from './Party.ts';

/** The Pods of a workload that are asked. */
const PODS_MAX = 8;

function endsOf(index: ClusterIndex, pods: readonly Stored[]): readonly End[] {
  return pods.slice(0, PODS_MAX).flatMap((pod) => endOf(index, pod) ?? []);
}

/** Returns a Pod with the ports to which a Service sends. */
function asTarget(end: End, { spec }: Service): End {
  const ports = (spec?.ports ?? []).flatMap((p) => {
    const protocol = p.protocol === 'UDP' ? ('udp' as const) : ('tcp' as const);
    return targetPortsIn({ ports: [p] }, end.pod as Pod).map((port) => ({ port, protocol }));
  });
  return { ...end, ports };
}

function between(senders: readonly End[], receivers: readonly End[]): readonly Connection[] {
  return senders.flatMap((from) =>
    receivers.flatMap((to) => to.ports.map((port) => ({ from, to, port }))),
  );
}

function cannotLeave(all: readonly Connection[]): boolean {
  return all.length > 0 && all.every((c) => gatePassage(c, 'egress') === 'dropped');
}

/** Returns the gate at which the nodes' tables would drop every connection of a call. Nothing is sent. */
export function droppedCall(
  index: ClusterIndex,
  call: AppCall,
  workloads: readonly Workload[],
): AppCall['dropped'] {
  const service = index.objects.get(call.service);
  if (!service) return undefined;
  const senders = endsOf(index, workloads.find((w) => w.key === call.from)?.pods ?? []);
  const receivers = workloads
    .filter((w) => w.namespace === service.metadata?.namespace)
    .map((w) => w.pods.filter((pod) => selectsPod(service, pod)))
    .flatMap((pods) => endsOf(index, pods).map((end) => asTarget(end, service as Service)));
  const all = between(senders, receivers);
  const needsDns = call.namedIn !== '' && senders.some((end) => end.egress.length > 0);
  if (cannotLeave(all) || (needsDns && cannotLeave(between(senders, dnsParty(index).ends))))
    return 'egress';
  return all.length > 0 && all.every((c) => passageOf(c) === 'dropped') ? 'ingress' : undefined;
}
