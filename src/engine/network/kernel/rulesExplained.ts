import { EBPF_TABLE } from '../ebpf/Lookup.ts';
import { backendMapLines, serviceMapLines } from '../rules/ebpf/mapsText.ts';
import type { ServiceMaps } from '../rules/ebpf/ServiceMaps.ts';
import { explainChain, explainIptables } from '../rules/explain/explainIptables.ts';
import {
  explainIpset,
  explainRealServer,
  explainScheduler,
  explainVirtualServer,
} from '../rules/explain/explainIpvs.ts';
import { explainBackend, explainMap, explainSlot } from '../rules/explain/explainMaps.ts';
import {
  explainNft,
  explainNftChain,
  explainNftElement,
  explainNftSet,
} from '../rules/explain/explainNft.ts';
import type { Explanation } from '../rules/explain/Explanation.ts';
import type { IptablesKernel } from '../rules/iptables/IptablesKernel.ts';
import { savedRule } from '../rules/iptables/ruleText.ts';
import { IPSET_NAMES } from '../rules/ipvs/ipsets.ts';
import type { IpvsData } from '../rules/ipvs/IpvsKernel.ts';
import { hostPort } from '../rules/model/ipFamily.ts';
import type { NftOwn } from '../rules/nftables/NftData.ts';
import { wholeTable } from '../rules/nftables/NftData.ts';
import { listedRule } from '../rules/nftables/nftList.ts';
import type { NftElement } from '../rules/nftables/NftRule.ts';
import type { NftData } from '../rules/nftables/NftTable.ts';
import { contentsOf } from '../rules/nftables/NftTable.ts';
import { elementText } from '../rules/nftables/nftText.ts';
import { lineId } from './lineId.ts';
import type { NodeRules } from './NodeRules.ts';

/** A line of a node's rules, as its tool prints it and in plain words. */
export interface ExplainedLine {
  /** The line's id in the kernel's RuleLog. */
  readonly id: string;
  readonly text: string;
  readonly says: Explanation;
}

/** A chain, set, map or virtual server with its lines. */
export interface ExplainedGroup {
  /** `nat`, `filter`, `kube-proxy`, `ipvsadm`, `ipset`, `ebpf`. */
  readonly table: string;
  readonly name: string;
  readonly head: Explanation;
  readonly lines: readonly ExplainedLine[];
}

function ofTables(k: IptablesKernel): readonly ExplainedGroup[] {
  return (['nat', 'filter'] as const).flatMap((table) =>
    Object.entries(k[table])
      .filter(([, rules]) => rules.length > 0)
      .map(([name, rules]) => ({
        table,
        name,
        head: explainChain(name),
        lines: rules.map((r, i) => ({
          id: lineId(table, name, i),
          text: savedRule(r, false),
          says: explainIptables(r),
        })),
      })),
  );
}

function ofNft(shared: NftData, own: NftOwn): readonly ExplainedGroup[] {
  const table = 'kube-proxy';
  const whole = contentsOf(wholeTable(shared, own));
  const bySet = new Map<string, NftElement[]>();
  for (const e of whole.elements) {
    const list = bySet.get(e.set);
    if (list) list.push(e);
    else bySet.set(e.set, [e]);
  }
  const sets = [...bySet].map(([name, elements]): ExplainedGroup => {
    const lines = elements.map((e) => ({
      id: lineId(table, name, e.key),
      text: elementText(e),
      says: explainNftElement(e),
    }));
    return { table, name, head: explainNftSet(name), lines };
  });
  const chains = whole.chains.map(({ spec: { name }, rules }): ExplainedGroup => ({
    table,
    name,
    head: explainNftChain(name),
    lines: rules.map((r, i) => ({
      id: lineId(table, name, i),
      text: listedRule(r, 'IPv4'),
      says: explainNft(r),
    })),
  }));
  return [...sets, ...chains];
}

function ofIpvs(d: IpvsData): readonly ExplainedGroup[] {
  const servers = Object.entries(d.servers).map(([name, s]): ExplainedGroup => ({
    table: 'ipvsadm',
    name,
    head: explainVirtualServer(s),
    lines: [
      {
        id: lineId('ipvsadm', name, ''),
        text: s.spec.scheduler,
        says: explainScheduler(s.spec.scheduler),
      },
      ...s.realServers.map((r) => ({
        id: lineId('ipvsadm', name, hostPort(r.address, r.port)),
        text: `-> ${hostPort(r.address, r.port)}`,
        says: explainRealServer(r),
      })),
    ],
  }));
  const sets = IPSET_NAMES.flatMap((name): readonly ExplainedGroup[] => {
    const members = Object.keys(d.entries[name] ?? {});
    if (members.length === 0) return [];
    const head = explainIpset(name);
    const lines = members.map((text) => ({ id: lineId('ipset', name, text), text, says: head }));
    return [{ table: 'ipset', name, head, lines }];
  });
  return [...servers, ...sets];
}

/** Returns the eBPF maps of the node with an address line by line, with explanations. */
export function mapsExplained(maps: ServiceMaps, nodeIP: string): readonly ExplainedGroup[] {
  const table = EBPF_TABLE;
  const slots = serviceMapLines(maps, nodeIP).map(({ key, text, frontend, slot }) => ({
    id: lineId(table, 'services', key),
    text,
    says: explainSlot(frontend, slot),
  }));
  const backends = backendMapLines(maps).map(({ key, text, id, backend }) => ({
    id: lineId(table, 'backends', key),
    text,
    says: explainBackend(id, backend),
  }));
  return [
    { table, name: 'services', head: explainMap('services'), lines: slots },
    { table, name: 'backends', head: explainMap('backends'), lines: backends },
  ];
}

/** Returns all rules of a node's kernel line by line, with explanations. Computed on demand. */
export function rulesExplained(r: NodeRules): readonly ExplainedGroup[] {
  switch (r.mode) {
    case 'iptables':
    case 'userspace':
      return [...ofTables(r.tables), ...(r.left ? ofIpvs(r.left) : [])];
    case 'nftables':
      return ofNft(r.shared, r.own);
    case 'ipvs':
      return [...ofIpvs(r.ipvs), ...ofTables(r.ipvs.tables)];
  }
}
