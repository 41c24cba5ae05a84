import type { NftData } from '../engine/kubeproxy/rules/nftables/NftTable.ts';
import { nftData, nftLookup, nftOwn } from '../engine/kubeproxy/rules/nftables/NftData.ts';
import { listedRule } from '../engine/kubeproxy/rules/nftables/nftList.ts';
import type { NftRule } from '../engine/kubeproxy/rules/nftables/NftRule.ts';
import { elementText } from '../engine/kubeproxy/rules/nftables/nftText.ts';
import type { RuleHit } from '../engine/network/netfilter/Netfilter.ts';
import { nftablesNetfilter } from '../engine/network/netfilter/NftablesNetfilter.ts';
import type { LabInput, LabLine, LabRules, LabSaid } from './LabRules.ts';

const BESIDE = 1;

function rulesOf(data: NftData, hit: RuleHit): readonly NftRule[] {
  return data.chains[hit.chain]?.rules ?? [];
}

/** Returns the map that a rule looks its verdict up in, or ''. */
function mapOf(r: NftRule | undefined): string {
  const part = r?.parts.find((p) => p.is === 'vmap');
  return part?.is === 'vmap' ? part.map : '';
}

/** Maps that lead from an address or a node port to a Service. */
const TO_SERVICES = new Set(['service-ips', 'service-nodeports']);

/** Returns the elements of a map near the one that was found. */
function aroundElement({ config, ports, served }: LabInput, map: string, asked: string): LabLine[] {
  const at = ports.findIndex((p) => p === served[0]);
  const nodePort = ` . ${served[0]?.port.nodePort}`;
  const near = ports.slice(Math.max(0, at - BESIDE), at + BESIDE + 1);
  const { elements } = nftData(near, config, 'IPv4');
  const own = Object.values(elements).filter((e) => e.set === map);
  const lines = own.map((e) => ({
    text: `  ${elementText(e)},`,
    lit: map === 'service-nodeports' ? e.key.endsWith(nodePort) : e.key.startsWith(`${asked} `),
  }));
  return [{ text: `map ${map} {`, lit: false }, ...lines];
}

function saidOf(r: NftRule, services: number, to: string): LabSaid | undefined {
  const map = mapOf(r);
  if (TO_SERVICES.has(map)) return { id: 'map', params: { map, of: services } };
  if (map !== '') return { id: 'refused', params: {} };
  for (const p of r.parts) {
    if (p.is === 'reject' || p.is === 'drop') return { id: 'refused', params: {} };
    if (p.is === 'dnat') return { id: 'dnat', params: { to } };
    if (p.is === 'dnatAny') return { id: 'numgen', params: { of: p.to.length, to } };
    if (p.is === 'pick') return { id: 'numgen', params: { of: p.chains.length, to } };
  }
  return undefined;
}

/** The table of the nftables mode: elements of other Services are found by a hash and cost nothing. */
export function nftablesLab(input: LabInput): LabRules {
  const { config, ports, served } = input;
  const data = nftData(served, config, 'IPv4');
  const netfilter = nftablesNetfilter(nftLookup(data, nftOwn(served, config, 'IPv4')), 'IPv4');
  return {
    mode: 'nftables',
    netfilter: () => netfilter,
    said: (hit, to) => saidOf(rulesOf(data, hit)[hit.index]!, ports.length, to),
    around: (hit, asked) => {
      const rules = rulesOf(data, hit);
      const map = mapOf(rules[hit.index]);
      if (map !== '') return aroundElement(input, map, asked);
      const first = Math.max(0, hit.index - BESIDE);
      const lines = rules
        .slice(first, hit.index + BESIDE + 1)
        .map((r, i) => ({ text: `  ${listedRule(r, 'IPv4')}`, lit: first + i === hit.index }));
      return [{ text: `chain ${hit.chain} {`, lit: false }, ...lines];
    },
  };
}
