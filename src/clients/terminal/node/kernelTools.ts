import type { NamespaceReader } from '../../../engine/network/interfaces/tools/NamespaceReader.ts';
import { NAMESPACE_READERS } from '../../../engine/network/interfaces/tools/namespaceReaders.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import { changeFirewall, CHANGES_RULE } from './kernel/changeFirewall.ts';
import { conntrack } from './kernel/conntrack.ts';
import { ipset } from './kernel/ipset.ts';
import { iptables, iptablesSave } from './kernel/iptables.ts';
import { ipvsadm } from './kernel/ipvsadm.ts';
import type { KernelReader } from './kernel/KernelReader.ts';
import type { NodeTool } from './NodeTool.ts';

function reading(reader: KernelReader): NodeTool {
  return async ({ args, order, machine, out, err, drained }) => {
    const tables = await order({ ask: 'kernelTables', node: machine.name });
    if (!tables) throw new ToolError(`${machine.name} was removed`);
    if (tables.omitted > 0 && reader !== conntrack)
      err(`note: the output omits the rules for ${tables.omitted} more Services\n`);
    let notes = '';
    out([...reader(args, tables, (line) => void (notes += `${line}\n`)), ''].join('\n'));
    await drained();
    err(notes);
  };
}

/** The arguments with which ip, route, bridge and ifconfig would change an interface or a route. */
const CHANGES_NETWORK = /^(?:add|del|delete|change|replace|flush|set|down)$/;

const FAULTS_HINT = `hint: to break networking on a worker node, run "sysctl -w net.ipv4.ip_forward=0" there, or choose "Break it" from its menu on the map\n`;

function readingNamespace(name: string, reader: NamespaceReader): NodeTool {
  return async ({ args, order, machine, out, err }) => {
    const namespace = await order({ ask: 'nodeNamespace', node: machine.name });
    if (!namespace) throw new ToolError(`${machine.name} was removed`);
    const omits = (feature: string): void => err(`${name}: not modelled: ${feature}\n`);
    try {
      out([...reader({ args, namespace, busybox: false, uid: 0, omits }), ''].join('\n'));
      return 0;
    } catch (error) {
      const isChange = args.some((arg) => CHANGES_NETWORK.test(arg));
      if (!(error instanceof NotModelled) || !isChange) throw error;
      omits(error.feature);
      err(FAULTS_HINT);
      return error.code;
    }
  };
}

/** The programs that print the interfaces, rules and connections of a node's kernel. */
export const KERNEL_TOOLS: Readonly<Record<string, NodeTool>> = {
  ...Object.fromEntries(
    NAMESPACE_READERS.map(([name, reader]) => [name, readingNamespace(name, reader)]),
  ),
  iptables: (run) =>
    (run.args.some((arg) => CHANGES_RULE.test(arg)) ? changeFirewall : reading(iptables))(run),
  'iptables-save': reading(iptablesSave),
  async nft(run) {
    const command = run.args.join(' ');
    if (!/^list (?:ruleset|tables|table (?:ip )?kube-proxy)$/.test(command))
      throw new NotModelled('arguments other than list ruleset');
    const rules = await run.order({ ask: 'rules', node: run.machine.name });
    const text = rules?.tables.find(({ table }) => table === 'kube-proxy')?.text ?? '';
    run.out(command === 'list tables' ? text.replace(/ \{.*/s, '\n') : text);
  },
  ipvsadm: reading(ipvsadm),
  ipset: reading(ipset),
  conntrack: reading(conntrack),
};
