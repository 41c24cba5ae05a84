import type { Taint } from '../../../../engine/api/core/node/fields.ts';
import {
  KUBELET_CONFIG,
  KUBELET_FLAGS,
  KUBELET_FOLDER,
  RUNTIME_ENDPOINT,
} from '../../../../engine/api/nodePaths.ts';
import type { FileSet } from '../../../../engine/bootstrap/files/FileSet.ts';
import { fileOf } from '../../../../engine/bootstrap/files/FileSet.ts';
import { kubeletFiles } from '../../../../engine/bootstrap/files/kubeletFiles.ts';
import { MINUTE, MS } from '../../../../engine/sim/time.ts';
import { durationText } from '../../../../engine/go/duration.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { listAt } from '../../../kubectl/print/read.ts';
import { sendFault } from '../NodeTool.ts';
import { fail, KubeadmError } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { withExtraArgs } from './staticPods.ts';

const HEALTHZ = 'http://127.0.0.1:10248/healthz';
const HEALTH = { timeoutUs: 4 * MINUTE, intervalUs: 500 * MS };

/** The line of kubeadm's merge of a node's own settings into the shared ones. */
export const PATCHED =
  'Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"';

const UNHEALTHY = `
Unfortunately, an error has occurred, likely caused by:
\t- The kubelet is not running
\t- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)

If you are on a systemd-powered system, you can try to troubleshoot the error with the following commands:
\t- 'systemctl status kubelet'
\t- 'journalctl -xeu kubelet'

`;

/** Reloads the units, and stops or restarts the kubelet. */
export async function switchKubelet(run: KubeadmRun, kind: 'stop' | 'restart'): Promise<void> {
  const command = { do: 'reloadUnits', machine: run.machine.name } as const;
  await run.node.order({ ask: 'command', command });
  await sendFault(run.node, { kind, target: `${run.machine.name}/kubelet`, how: 'term' });
  await run.disk.refresh();
}

/** Returns the kubelet's files for the cluster's KubeletConfiguration. */
export function filesOfKubelet(
  run: KubeadmRun,
  config: Json,
  taints: readonly Taint[] = [],
): FileSet {
  const own = { ...config, containerRuntimeEndpoint: RUNTIME_ENDPOINT };
  return kubeletFiles({ labels: {}, taints }, run.now, own);
}

/**
 * Writes the kubelet's files and starts it. `node` is an InitConfiguration or a JoinConfiguration;
 * only a worker registers with its taints.
 */
export async function startKubelet(run: KubeadmRun, config: Json, node: Json, isWorker: boolean) {
  await switchKubelet(run, 'stop');
  const files = filesOfKubelet(
    run,
    config,
    isWorker ? listAt(node, 'nodeRegistration.taints') : [],
  );
  const flags = files[KUBELET_FLAGS]!.text.match(/--[^\s"]+/g) ?? [];
  const all = withExtraArgs(flags, listAt(node, 'nodeRegistration.kubeletExtraArgs'));
  const tag = 'kubelet-start';
  run.say(tag, `Writing kubelet environment file with flags to file "${KUBELET_FLAGS}"`);
  run.say(tag, `Writing kubelet configuration to file "${KUBELET_FOLDER}/instance-config.yaml"`);
  run.say('patches', PATCHED);
  run.say(tag, `Writing kubelet configuration to file "${KUBELET_CONFIG}"`, 'Starting the kubelet');
  const environment = fileOf(`KUBELET_KUBEADM_ARGS="${all.join(' ')}"\n`, run.now);
  await run.write({ ...files, [KUBELET_FLAGS]: environment });
  await switchKubelet(run, 'restart');
}

/** Waits until the kubelet runs. */
export async function waitForKubelet(run: KubeadmRun): Promise<void> {
  const tag = 'kubelet-check';
  const start = run.now;
  const report = (state: string): void =>
    run.say(tag, `The kubelet is ${state} after ${durationText(run.now - start)}`);
  const check = (): void => {
    if (!run.machine.running.includes('kubelet'))
      fail(
        `The HTTP call equal to 'curl -sSL ${HEALTHZ}' returned error: Get "${HEALTHZ}": dial tcp 127.0.0.1:10248: connect: connection refused`,
      );
  };
  run.say(tag, `Waiting for a healthy kubelet at ${HEALTHZ}. This can take up to 4m0s`);
  await run.sleep(HEALTH.intervalUs);
  await run.poll(HEALTH, check).catch((error: unknown) => {
    if (!(error instanceof KubeadmError)) throw error;
    report('not healthy');
    run.node.out(UNHEALTHY);
    fail(`failed while waiting for the kubelet to start: ${error.message}`);
  });
  report('healthy');
}
