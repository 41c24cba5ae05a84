import { ipv4Number } from '../../../go/ip.ts';
import type { EndpointInfo } from '../model/EndpointInfo.ts';
import type { Place } from '../model/ProxyModel.ts';
import type { AgentPort } from './agentPortsOf.ts';
import type { Frontend, StatedBackend } from './ServiceMaps.ts';

/** The part of a frontend that follows from the endpoints. */
export type Slots = Pick<Frontend, 'backends' | 'notReady' | 'count'>;

/** A ready endpoint is active even while it terminates, as with `publishNotReadyAddresses`. */
function stateOf(e: EndpointInfo): StatedBackend['state'] {
  if (e.ready) return 'active';
  return e.terminating ? 'terminating' : 'maintenance';
}

/**
 * Returns the endpoints that a frontend has on a node. A preference keeps all terminating ones.
 * Models: cilium pkg/loadbalancer/writer/writer.go DefaultSelectBackends
 */
function selected(port: AgentPort, isLocal: boolean, topology?: Place): readonly EndpointInfo[] {
  const allowed = port.endpoints.filter((e) => !isLocal || e.isLocal);
  if (!topology || !port.prefers) return allowed;
  const isTerminating = (e: EndpointInfo) => stateOf(e) === 'terminating';
  const isReadyHere = (e: EndpointInfo) => e.ready && e.nodeName === topology.node;
  if (port.prefers === 'node' && allowed.some(isReadyHere))
    return port.endpoints.filter((e) => isReadyHere(e) || isTerminating(e));
  const isForZone = (e: EndpointInfo) => e.zoneHints.includes(topology.zone);
  const ready = allowed.filter((e) => e.ready);
  const usesHints = ready.some(isForZone) && ready.every((e) => e.zoneHints.length > 0);
  return usesHints ? allowed.filter((e) => isForZone(e) || isTerminating(e)) : allowed;
}

/**
 * Returns a frontend's slots: the active backends, the terminating ones that still serve, and the
 * other terminating ones, each by address.
 * Models: cilium pkg/loadbalancer/reconciler/bpf_reconciler.go updateFrontend
 */
export function slotsOf(port: AgentPort, isLocal: boolean, topology?: Place): Slots {
  const endpoints = selected(port, isLocal, topology).toSorted(
    (a, b) => ipv4Number(a.ip) - ipv4Number(b.ip) || a.port - b.port,
  );
  const those = (state: StatedBackend['state'], serving?: boolean): StatedBackend[] =>
    endpoints
      .filter((e) => stateOf(e) === state && e.serving === (serving ?? e.serving))
      .map((e) => ({ ip: e.ip, port: e.port, state }));
  const active = those('active');
  const serving = those('terminating', true);
  return {
    backends: [...active, ...serving, ...those('terminating', false)],
    notReady: those('maintenance'),
    count: active.length || serving.length,
  };
}
