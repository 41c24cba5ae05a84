import { baseName } from '../../../engine/shell/paths.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';
import { listAt, textAt } from '../../kubectl/print/read.ts';
import type { ProgramIo } from '../AsyncPrograms.ts';
import type { Workstation } from '../Workstation.ts';
import { ETCD_TOOLS, ETCD_VERSION } from './etcdctl.ts';
import { onNodeDisk } from './NodeFiles.ts';
import { connect } from './nodeTools.ts';

/**
 * Runs a command of `kubectl exec` in a static Pod of the control plane, and returns its exit code. These
 * images have no shell. Reduced: etcdctl sees the whole disk of the node.
 */
export async function execInControlPlane(
  w: Workstation,
  io: ProgramIo,
  pod: unknown,
  [word = '', ...args]: readonly string[],
): Promise<number> {
  const [component, name] = [textAt(pod, 'metadata.labels.component'), baseName(word)];
  if (name !== component && !(component === 'etcd' && /^etcd[cu]tl$/.test(name))) {
    throw new KubectlError(
      `Internal error occurred: OCI runtime exec failed: exec failed: unable to start container process: exec: "${word}": executable file not found in $PATH`,
    );
  }
  try {
    if (name === component) {
      if (args.join() !== '--version')
        throw new NotModelled('arguments other than --version; "kubectl describe" shows the flags');
      const version = textAt(listAt(pod, 'spec.containers')[0], 'image').replace(/.*:/, '');
      io.out(name === 'etcd' ? `etcd Version: ${ETCD_VERSION}\n` : `Kubernetes ${version}\n`);
      return 0;
    }
    const node = { ...(await connect(w, textAt(pod, 'spec.nodeName'))), transport: w.transport };
    return (
      (await onNodeDisk(node, (files) =>
        ETCD_TOOLS[name as keyof typeof ETCD_TOOLS]({
          ...io,
          ...node,
          args,
          env: {},
          files,
          nodeFiles: files,
        }),
      )) ?? 0
    );
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    io.err(`${name}: ${error.message}\n`);
    return error.code;
  }
}
