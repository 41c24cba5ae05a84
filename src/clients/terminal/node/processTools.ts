import { readBinary } from '../../../engine/shell/binaries.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { NodeTool } from './NodeTool.ts';
import { sendFault } from './NodeTool.ts';

const DAEMONS = new Map([
  ['kube-proxy', '/usr/local/bin/kube-proxy'],
  ['ebpf-agent', 'ebpf-agent'],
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
export const kubelet: NodeTool = async ({ args, machine, out }) => {
  if (args.join() !== '--version') throw new NotModelled('a second kubelet; use systemctl');
  const binary = readBinary(new Map(machine.files).get('/usr/bin/kubelet')?.text ?? '');
  if (!binary) throw new ToolError('command not found', 127);
  out(`Kubernetes ${binary.version}\n`);
};

/** `killall` for the API server, which kubeadm's guide ends before an upgrade. The kubelet starts it again. */
export const killall: NodeTool = async (run) => {
  const name = 'kube-apiserver';
  if (!/^(?:(?:-s |--signal |-)(?:SIG)?TERM )?kube-apiserver$/.test(run.args.join(' ')))
    throw new NotModelled('killall on a node (use ps, systemctl or crictl)');
  if (!run.machine.running.includes(name)) throw new ToolError(`${name}: no process found`);
  await sendFault(run, { kind: 'restart', target: `${run.machine.name}/${name}`, how: 'term' });
};
