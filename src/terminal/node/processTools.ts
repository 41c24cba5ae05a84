import { NotModelled } from '../../engine/shell/ToolError.ts';
import type { NodeTool } from './NodeTool.ts';

/** The version of the programs of Kubernetes on a node. */
export const NODE_VERSION = 'v1.36.3';

const DAEMONS = new Map([
  ['kube-proxy', '/usr/local/bin/kube-proxy'],
  ['coredns', '/coredns'],
]);

/** `ps` on a node: the command lines of the cluster's own processes, whatever the options. */
export const nodePs: NodeTool = async ({ machine, out, err }) => {
  const commands = new Map([
    ...machine.units.map((u) => [u.name, u.argv.join(' ')] as const),
    ...DAEMONS,
  ]);
  for (const { name, argv } of machine.pods.flatMap((pod) => pod.containers))
    if (argv) commands.set(name, argv.join(' '));
  err('ps: not modelled: other columns, and processes other than those of Kubernetes\n');
  out('COMMAND\n');
  for (const [name, command] of commands) if (machine.running.includes(name)) out(`${command}\n`);
};

/** `kubelet --version`. */
export const kubelet: NodeTool = async ({ args, out }) => {
  if (args.join() !== '--version') throw new NotModelled('a second kubelet; use systemctl');
  out(`Kubernetes ${NODE_VERSION}\n`);
};
