import { PKI_FOLDER } from '../../../../engine/api/nodePaths.ts';
import {
  clusterInfo,
  joinRights,
  kubeletConfig,
} from '../../../../engine/api/kubeadm/joinManifests.ts';
import { ADMIN_KUBECONFIG, Api } from './Api.ts';
import type { CommandLine } from './CommandLine.ts';
import type { KubeadmRun } from './KubeadmRun.ts';

/**
 * Clusters that are not meant for kubeadm boot without the objects that only a joining machine
 * reads. The first administrator's command creates them.
 */
async function completeCluster(run: KubeadmRun, api: Api): Promise<void> {
  const rights = joinRights();
  const { path, object } = rights.at(-1)!;
  const { code } = await api.call({ method: 'GET', path: `${path}/${object.metadata!.name}` });
  if (code !== 404) return;
  await api.put([clusterInfo(api.config.server, run.disk.text(`${PKI_FOLDER}/ca.crt`) ?? '')]);
  await api.put([kubeletConfig(), ...rights], true);
}

/** Returns the client of `--kubeconfig`, of `$KUBECONFIG`, or of the first usual file that exists. */
export async function adminApi(run: KubeadmRun, line: CommandLine): Promise<Api> {
  const { env, files, nodeFiles } = run.node;
  const given = line.text('kubeconfig') ?? (nodeFiles && env['KUBECONFIG']);
  const own = `${env['HOME']}/.kube/config`;
  const usual = run.disk.has(ADMIN_KUBECONFIG) || !run.disk.has(own) ? ADMIN_KUBECONFIG : own;
  const api =
    given && given !== ADMIN_KUBECONFIG && files.find(given)?.kind === 'file'
      ? Api.of(run, files.realPath(given), files.read(given))
      : Api.of(run, given || usual);
  await completeCluster(run, api).catch(() => undefined);
  return api;
}
