import type { Place } from '../model/ProxyModel.ts';
import type { AgentPort } from './agentPortsOf.ts';
import { frontendsOf, withSlots } from './frontendsOf.ts';
import type { Frontend, ServiceMaps, StatedBackend } from './ServiceMaps.ts';
import { backendKey, frontendKey } from './ServiceMaps.ts';

const NO_MAPS: ServiceMaps = { frontends: {}, backendIds: {}, backendStates: {}, lastBackendId: 0 };

type Entry = readonly [key: string, frontend: Frontend];

/** A port that has not changed is the same object, and keeps its entries. */
const known = new WeakMap<AgentPort, readonly Entry[]>();

function entriesOf(port: AgentPort, topology?: Place): readonly Entry[] {
  const make = () => frontendsOf(port, topology).map((f): Entry => [frontendKey(f), f]);
  if (topology && port.prefers) return make();
  if (!known.has(port)) known.set(port, make());
  return known.get(port)!;
}

/**
 * Returns the service map. A Service that asks for another one's address is refused as a whole, and
 * keeps the addresses that it had.
 * Models: cilium pkg/loadbalancer/writer/writer.go UpsertServiceAndFrontends
 */
function serviceMapOf(ports: readonly AgentPort[], before: ServiceMaps, topology?: Place) {
  const frontends: Record<string, Frontend> = {};
  const waiting = new Map<string, readonly AgentPort[]>();
  for (const p of ports) waiting.set(p.port.service, [...(waiting.get(p.port.service) ?? []), p]);
  const isTaken = (key: string, service: string): boolean => {
    const owner = before.frontends[key]?.service ?? service;
    return key in frontends || (owner !== service && waiting.has(owner));
  };
  // A Service that is accepted may release the address that another one waits for.
  for (let size = Infinity; waiting.size < size;) {
    ({ size } = waiting);
    for (const [service, its] of waiting) {
      const entries = its.flatMap((port) => entriesOf(port, topology));
      if (entries.some(([key]) => isTaken(key, service))) continue;
      for (const [key, frontend] of entries) frontends[key] = frontend;
      waiting.delete(service);
    }
  }
  for (const [key, old] of waiting.size > 0 ? Object.entries(before.frontends) : []) {
    const its = waiting.get(old.service);
    if (!its) continue;
    const port = its.find((p) => p.port.name === old.name && p.port.protocol === old.protocol);
    frontends[key] = port ? withSlots(old, port, topology) : old;
  }
  return frontends;
}

function allBackends(frontend?: Frontend): readonly (readonly [string, StatedBackend['state']])[] {
  if (!frontend) return [];
  const { backends, notReady, protocol } = frontend;
  return [...backends, ...notReady].map((b) => [backendKey(b, protocol), b.state]);
}

/**
 * Returns the maps for these Service ports. A backend keeps its ID for as long as a frontend has it.
 * `topology` is the node's place, if `enable-service-topology` is on.
 */
export function mapsOf(
  ports: readonly AgentPort[],
  before = NO_MAPS,
  topology?: Place,
): ServiceMaps {
  const frontends = serviceMapOf(ports, before, topology);
  const backendIds: Record<string, number> = {};
  const backendStates: Record<string, StatedBackend['state']> = {};
  let { lastBackendId } = before;
  for (const [address, frontend] of Object.entries(frontends)) {
    const old = before.frontends[address];
    const oldStates = old === frontend ? undefined : new Map(allBackends(old));
    for (const [key, state] of allBackends(frontend)) {
      backendIds[key] ??= before.backendIds[key] ?? ++lastBackendId;
      // Services share a backend's entry, so the last one to change it decides its state.
      if (oldStates && oldStates.get(key) !== state) backendStates[key] = state;
      else backendStates[key] ??= before.backendStates[key]!;
    }
  }
  return { frontends, backendIds, backendStates, lastBackendId };
}
