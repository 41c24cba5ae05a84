import { NotModelled, ToolError } from '../../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../../engine/shell/tools/options.ts';
import type { NodeTool } from '../NodeTool.ts';
import { savedTables } from './iptables.ts';

const NFTABLES_NOTE =
  "note: kube-proxy's rules on this node are in nftables, which iptables-restore does not change. A reboot clears them\n";

/** Returns the tables of an input, each without its comments and counters. */
function tablesIn(input: string): readonly string[] {
  const lines = input.split('\n').filter((line) => !/^\s*(?:#|$)/.test(line));
  const text = lines.map((line) => `${line.trim().replace(/\[\d+:\d+\]$/, '[0:0]')}\n`).join('');
  return text.split(/^(?=\*)/m).filter(Boolean);
}

const withoutKubeProxy = (table: string): string => table.replace(/^.*KUBE.*\n/gm, '');

/** `iptables-restore`, for the kernel's own rules with or without all of kube-proxy's. */
export function iptablesRestore(input: string): NodeTool {
  return async ({ args, order, machine, err }) => {
    if (parseOptions(args, 'w|wait').operands.length > 0)
      throw new NotModelled('a file as an argument; use "iptables-restore < FILE"');
    const kernel = await order({ ask: 'kernelTables', node: machine.name });
    if (!kernel) throw new ToolError(`${machine.name} was removed`);
    const [given, present] = [tablesIn(input), savedTables(kernel)];
    if (given.every((table) => present.includes(table)))
      return kernel.rules?.mode === 'nftables' ? err(NFTABLES_NOTE) : undefined;
    if (given.toSorted().join('') !== present.map(withoutKubeProxy).sort().join(''))
      throw new NotModelled(
        'input other than that of "iptables-save" or "iptables-save | grep -v KUBE"',
      );
    const command = { do: 'clearRules', machine: machine.name } as const;
    await order({ ask: 'command', command }).catch((refusal: Error) => {
      throw new ToolError(refusal.message);
    });
  };
}
