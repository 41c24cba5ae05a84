import { backendMapLines, serviceMapLines } from '../rules/ebpf/mapsText.ts';
import type { ServiceMaps } from '../rules/ebpf/ServiceMaps.ts';
import type { IptablesKernel } from '../rules/iptables/IptablesKernel.ts';
import { saveText } from '../rules/iptables/IptablesKernel.ts';
import { NO_LOAD } from '../rules/ipvs/IpvsKernel.ts';
import type { IpvsData, LoadOf } from '../rules/ipvs/IpvsKernel.ts';
import { ipsetText, ipvsadmText } from '../rules/ipvs/ipvsText.ts';
import { wholeTable } from '../rules/nftables/NftData.ts';
import { listTable } from '../rules/nftables/nftList.ts';
import type { NodeRules } from './NodeRules.ts';

/** One table of a node's kernel as its tool prints it. */
export interface RulesText {
  /** `nat`, `filter`, `kube-proxy`, `ipvsadm`, `ipset`, or the eBPF map `services` or `backends`. */
  readonly table: string;
  readonly text: string;
}

function tablesText(tables: IptablesKernel): readonly RulesText[] {
  return (['nat', 'filter'] as const).map((table) => ({
    table,
    text: saveText(table, tables[table], false),
  }));
}

function ipvsText(d: IpvsData, loadOf: LoadOf): readonly RulesText[] {
  return [
    { table: 'ipvsadm', text: ipvsadmText(d, loadOf) },
    { table: 'ipset', text: ipsetText(d, 'IPv4') },
  ];
}

/** Returns the service map and the backend map of the node with an address, an entry in each line. */
export function mapsTextOf(maps: ServiceMaps, nodeIP: string): readonly RulesText[] {
  const lines = { services: serviceMapLines(maps, nodeIP), backends: backendMapLines(maps) };
  return Object.entries(lines).map(([table, all]) => ({
    table,
    text: all.map(({ text }) => `${text}\n`).join(''),
  }));
}

/**
 * Returns the rules as `iptables-save`, `nft list table`, `ipvsadm -Ln` and `ipset list` print
 * them.
 */
export function rulesTextOf(r: NodeRules, loadOf = NO_LOAD): readonly RulesText[] {
  switch (r.mode) {
    case 'iptables':
    case 'userspace':
      return [...tablesText(r.tables), ...(r.left ? ipvsText(r.left, loadOf) : [])];
    case 'nftables':
      return [{ table: 'kube-proxy', text: listTable(wholeTable(r.shared, r.own), 'IPv4') }];
    case 'ipvs':
      return [...ipvsText(r.ipvs, loadOf), ...tablesText(r.ipvs.tables)];
  }
}
