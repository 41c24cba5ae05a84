import type { NodeRules } from '../../../engine/network/kernel/NodeRules.ts';
import { rulesTextOf } from '../../../engine/network/kernel/rulesText.ts';
import { wholeTable } from '../../../engine/network/rules/nftables/NftData.ts';
import { NftTable } from '../../../engine/network/rules/nftables/NftTable.ts';
import { parseSave } from '../golden/parseIptables.ts';
import { parseTransaction } from '../golden/parseNft.ts';
import { stateText } from '../golden/proxyNftables.ts';
import { parseIpvs } from './parseIpvs.ts';

function printedNft(r: Extract<NodeRules, { mode: 'nftables' }>): NodeRules {
  const table = new NftTable();
  table.apply(parseTransaction(stateText(wholeTable(r.shared, r.own), 'IPv4')));
  return { mode: 'nftables', shared: table.data(), own: {} };
}

/** A node's rules once they were printed and read again. */
export function printedRules(r: NodeRules): NodeRules {
  if (r.mode === 'nftables') return printedNft(r);
  const text = Object.fromEntries(rulesTextOf(r).map((t) => [t.table, t.text]));
  const tables = parseSave({ filter: text['filter']!, nat: text['nat']! });
  const ipvs = { ...parseIpvs(text['ipvsadm'] ?? '', text['ipset'] ?? ''), tables };
  if (r.mode === 'ipvs') return { mode: 'ipvs', ipvs };
  return { mode: r.mode, tables, ...(r.left ? { left: ipvs } : {}) };
}
