import { Files } from '../../../engine/shell/Files.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { AsyncProgram } from '../AsyncPrograms.ts';
import { missingNodeHint } from '../missingNodeHint.ts';
import type { Workstation } from '../Workstation.ts';
import { crictl } from './crictl.ts';
import { ETCD_TOOLS } from './etcdctl.ts';
import { KERNEL_TOOLS } from './kernelTools.ts';
import { NodeFiles } from './NodeFiles.ts';
import type { NodeTool } from './NodeTool.ts';
import { SYSTEMD_TOOLS } from './systemd.ts';
import { kubelet } from './processTools.ts';
import { firstNode } from './firstNode.ts';

/** Returns the note for a program that was started outside of `ssh` and runs on the first node. */
export function firstNodeHint(w: Workstation, name: string): string {
  return `hint: ${name} runs on ${firstNode(w)} by default. To run it on another node, log in first with "ssh NODE"\n`;
}

/** The programs of a node, by name. */
export const NODE_TOOLS = {
  ...KERNEL_TOOLS,
  ...SYSTEMD_TOOLS,
  kubelet,
  crictl,
  ...ETCD_TOOLS,
};

/** Returns the machine with a name or address. Throws ssh's error when it cannot be reached. */
export async function connect(w: Workstation, node: string, withLogs = false) {
  const { order } = w;
  if (!order) throw new NotModelled('access to the nodes of this cluster');
  const machine = await order({ ask: 'machine', node, withLogs });
  if (!machine)
    throw new ToolError(
      `Could not resolve hostname ${node}: Name or service not known\n${missingNodeHint(w, node).trimEnd()}`,
      255,
    );
  if (!machine.reachable)
    throw new ToolError(`connect to host ${node} port 22: No route to host`, 255);
  return { order, machine };
}

/** Runs a tool on the shell's node. Outside of `ssh` that is the first one, as courses assume. */
export function nodeProgram(w: Workstation, tool: NodeTool): AsyncProgram {
  return async ({ name, args, env, cwd, user, now }, io) => {
    const files = new Files(w.files, { cwd, user, umask: 0o022 }, now);
    if (w.files instanceof NodeFiles) await w.files.flush();
    const connection = await connect(w, w.node?.name ?? firstNode(w));
    if (!w.node) io.err(firstNodeHint(w, name));
    return (
      (await tool({
        ...io,
        ...connection,
        args,
        env,
        files,
        ...(w.node && { nodeFiles: files }),
        transport: w.transport,
      })) ?? 0
    );
  };
}
