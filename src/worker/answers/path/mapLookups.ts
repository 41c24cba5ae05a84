import type { EbpfState } from '../../../engine/network/ebpf/EbpfState.ts';
import { EBPF_TABLE } from '../../../engine/network/ebpf/Lookup.ts';
import { isLocalOnly } from '../../../engine/network/rules/ebpf/frontendsOf.ts';
import { backendText, slotText } from '../../../engine/network/rules/ebpf/mapsText.ts';
import type { Frontend, ServiceMaps } from '../../../engine/network/rules/ebpf/ServiceMaps.ts';
import { backendKey } from '../../../engine/network/rules/ebpf/ServiceMaps.ts';
import { explainBackend, explainSlot } from '../../../engine/network/rules/explain/explainMaps.ts';
import { hostPort } from '../../../engine/network/rules/model/ipFamily.ts';
import type { PathEntry, PathRule } from '../../../protocol/requestPath.ts';
import type { Call, Exit, Mechanism } from './mechanism.ts';
import { OTHER_KEYS, withRest } from './mechanism.ts';

function slotRule(maps: ServiceMaps, frontend: Frontend, slot: number): PathRule {
  const text = slotText(frontend, slot, maps);
  return { place: `${EBPF_TABLE} services`, text, says: explainSlot(frontend, slot) };
}

function keysOf(maps: ServiceMaps, shown: readonly Frontend[]): readonly PathEntry[] {
  return shown.map((frontend, index) => {
    const { service, name: full, type, ip, port } = frontend;
    const hasSibling = shown.some((other) => other.service === service && other.name !== full);
    const name = hasSibling ? full.replace(/.*:/, '') : service.replace(/.*\//, '');
    const address = type === 'NodePort' ? `:${port}` : hostPort(ip, port);
    return { index, count: 1, address, name, rule: slotRule(maps, frontend, 0) };
  });
}

function exitsOf(maps: ServiceMaps, frontend: Frontend): readonly Exit[] {
  return frontend.backends.map((backend, i) => {
    const key = backendKey(backend, frontend.protocol);
    const id = maps.backendIds[key]!;
    const says = explainBackend(id, { ...backend, state: maps.backendStates[key]! });
    return {
      address: hostPort(backend.ip, backend.port),
      eligible: i < frontend.count,
      rule: slotRule(maps, frontend, i + 1),
      mapped: { id, rule: { place: `${EBPF_TABLE} backends`, text: backendText(key, maps), says } },
      ...(backend.state === 'terminating' && { isTerminating: true }),
    };
  });
}

/** Reads a node's service map and backend map for a call, as its eBPF programs do. */
export function mapLookups(ebpf: EbpfState, maps: ServiceMaps, call: Call): Mechanism {
  const to = { protocol: 'tcp', dst: call.ip, dport: call.port } as const;
  const scope = call.from === 'outside' ? 'external' : 'internal';
  const own = ebpf.frontend(to, scope, () => call.byNodePort);
  const all = Object.values(maps.frontends);
  const others = all.filter((f) => f.service !== own?.service && f.scope === 'external');
  const shown = [...(own ? [own] : []), ...others.slice(0, OTHER_KEYS)];
  const entries = withRest(keysOf(maps, shown), all.length);
  if (!own) return { entries, own: -1, scheduler: '', exits: [] };
  return { entries, own: 0, scheduler: '', exits: exitsOf(maps, own), local: isLocalOnly(own) };
}
