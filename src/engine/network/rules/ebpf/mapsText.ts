import { ipv4Number } from '../../../go/ip.ts';
import type { Frontend, ServiceMaps, StatedBackend } from './ServiceMaps.ts';
import { ANY_ADDRESS, backendKey, frontendKey } from './ServiceMaps.ts';

/** One slot of the service map. */
export interface SlotLine {
  /** The `frontendKey`, a space, and the slot. */
  readonly key: string;
  readonly text: string;
  /** For a node port, its address is the one in the text. */
  readonly frontend: Frontend;
  readonly slot: number;
  /** Absent in slot 0. */
  readonly backend?: StatedBackend;
}

/** One entry of the backend map. */
export interface BackendLine {
  /** The `backendKey`. */
  readonly key: string;
  readonly text: string;
  readonly id: number;
  readonly backend: StatedBackend;
}

/** Returns the flags of a frontend under Cilium's names. A `non-routable` one serves no outside client. */
export function flagsOf(frontend: Frontend): readonly string[] {
  return [
    frontend.type,
    frontend.externalLocal && 'Local',
    frontend.internalLocal && 'InternalLocal',
    frontend.hasTwoScopes && 'two-scopes',
    frontend.affinitySeconds > 0 && 'sessionAffinity',
    (frontend.type === 'ClusterIP' || frontend.ip === ANY_ADDRESS) && 'non-routable',
    frontend.sourceRanges.length > 0 && 'check source-range',
  ].filter((flag) => flag !== false);
}

/** Returns `10.96.0.10:53/UDP slot 0: count 2 [ClusterIP, non-routable]`, or `… slot 1: backend 7`. */
export function slotText(frontend: Frontend, slot: number, maps: ServiceMaps): string {
  const backend = frontend.backends[slot - 1];
  const value = backend
    ? `backend ${maps.backendIds[backendKey(backend, frontend.protocol)]}`
    : `count ${frontend.count} [${flagsOf(frontend).join(', ')}]`;
  return `${frontendKey(frontend)} slot ${slot}: ${value}`;
}

/** Returns `backend 7: 10.244.1.5:53/UDP`, followed by the state of one that is not active. */
export function backendText(key: string, maps: ServiceMaps): string {
  const state = maps.backendStates[key];
  return `backend ${maps.backendIds[key]}: ${key}${state === 'active' ? '' : ` (${state})`}`;
}

/** Returns the frontends of a node, on which a node port also has the node's address. */
function frontendsOn({ frontends }: ServiceMaps, nodeIP: string): readonly Frontend[] {
  return Object.values(frontends).flatMap((frontend) => {
    if (frontend.type !== 'NodePort') return [frontend];
    const onNode = { ...frontend, ip: nodeIP };
    return frontendKey(onNode) in frontends ? [frontend] : [frontend, onNode];
  });
}

/** Lists a node's service map by address, port and slot. */
export function serviceMapLines(maps: ServiceMaps, nodeIP: string): readonly SlotLine[] {
  return frontendsOn(maps, nodeIP)
    .map((frontend) => ({ frontend, ip: ipv4Number(frontend.ip), key: frontendKey(frontend) }))
    .sort((a, b) => a.ip - b.ip || a.frontend.port - b.frontend.port || (a.key < b.key ? -1 : 1))
    .flatMap(({ frontend, key }) =>
      [undefined, ...frontend.backends].map((backend, slot) => ({
        key: `${key} ${slot}`,
        text: slotText(frontend, slot, maps),
        frontend,
        slot,
        ...(backend && { backend }),
      })),
    );
}

/** Lists the backend map by ID. */
export function backendMapLines(maps: ServiceMaps): readonly BackendLine[] {
  return Object.entries(maps.backendIds)
    .map(([key, id]) => {
      const [ip = '', port] = key.split(/[:/]/);
      const backend = { ip, port: Number(port), state: maps.backendStates[key]! };
      return { key, text: backendText(key, maps), id, backend };
    })
    .sort((a, b) => a.id - b.id);
}
