import { MANIFEST_FOLDER } from '../../../../engine/api/ClusterCommand.ts';
import { ETCD_DIRECTORY } from '../../../../engine/api/etcdFiles.ts';
import { KUBELET_FOLDER, KUBERNETES_FOLDER, PKI_FOLDER } from '../../../../engine/api/nodePaths.ts';
import { directoryOf } from '../../../../engine/bootstrap/files/FileSet.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { listAt, textAt } from '../../../kubectl/print/read.ts';
import { ADMIN_KUBECONFIG, Api } from './Api.ts';
import type { Command } from './Command.ts';
import type { CommandLine } from './CommandLine.ts';
import { checkOwnValues } from './configFile.ts';
import { fetchConfiguration, yamlMap } from './configuration.ts';
import { EtcdMembers } from './EtcdMembers.ts';
import { WAS_RESET } from './instructions.ts';
import { KubeadmError } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { switchKubelet } from './kubeletPhases.ts';
import { manifestPath, runtimeError } from './preflight.ts';

/** The time that the runtime takes to remove the containers. */
const REMOVAL_US = SECOND;

const KUBECONFIGS = [
  'admin',
  'super-admin',
  'kubelet',
  'bootstrap-kubelet',
  'controller-manager',
  'scheduler',
].map((name) => `${KUBERNETES_FOLDER}/${name}.conf`);

/** Runs work; its failure only becomes a warning. */
async function attempt<T>(
  run: KubeadmRun,
  warning: (error: string) => string,
  work: () => T | Promise<T>,
) {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof KubeadmError)) throw error;
    run.warn('reset.go:141', `[reset] ${warning(error.message)}`);
    return undefined;
  }
}

/** Removes the content of directories; they stay. */
async function empty(run: KubeadmRun, directories: readonly string[]): Promise<void> {
  const used = directories.filter((directory) => run.disk.below(directory).length > 0);
  await run.write(Object.fromEntries(used.map((path) => [path, directoryOf(run.now)])));
  await run.disk.remove(used.flatMap((directory) => run.disk.below(directory)));
}

/** Returns the host's folder with etcd's data; undefined on a machine without etcd. */
async function dataDirectory(
  run: KubeadmRun,
  isControlPlane: boolean,
): Promise<string | undefined> {
  if (isControlPlane) return ETCD_DIRECTORY;
  run.warn(
    'removeetcdmember.go:105',
    '[reset] No kubeadm config, using etcd pod spec to get data directory',
  );
  const text = run.disk.text(manifestPath('etcd'));
  if (text === undefined) return ETCD_DIRECTORY;
  const pod = await attempt(
    run,
    (error) => error,
    () => yamlMap(text),
  );
  const volume = listAt(pod, 'spec.volumes').find((v) => v['name'] === 'etcd-data');
  return textAt(volume, 'hostPath.path') || undefined;
}

async function removeMember(run: KubeadmRun, api: Api | undefined): Promise<void> {
  const directory = await dataDirectory(run, api !== undefined);
  if (directory === undefined)
    return run.say(
      'reset',
      'No etcd config found. Assuming external etcd',
      'Please, manually reset etcd to prevent further issues',
    );
  if (api) {
    const warning = (error: string): string =>
      `Failed to remove etcd member: ${error}, please manually remove this etcd member using etcdctl`;
    await attempt(run, warning, async () => (await EtcdMembers.find(run, api)).leave());
  }
  if (run.disk.below(directory).length === 0) return;
  await empty(run, [directory]);
  run.say('reset', `Deleted contents of the etcd data directory: ${directory}`);
}

async function cleanUp(run: KubeadmRun, line: CommandLine): Promise<void> {
  run.say('reset', 'Stopping the kubelet service');
  await switchKubelet(run, 'stop');
  run.say('reset', `Unmounting mounted directories in "${KUBELET_FOLDER}"`);
  const runtime = runtimeError(run);
  if (runtime) run.warn('cleanupnode.go:104', `[reset] Failed to remove containers: ${runtime}`);
  await run.mark('remove-containers', { role: 'prepared' });
  await run.sleep(REMOVAL_US);
  const temporary = line.isOn('cleanup-tmp-dir') ? [`${KUBERNETES_FOLDER}/tmp`] : [];
  const directories = [MANIFEST_FOLDER, KUBELET_FOLDER, PKI_FOLDER, ...temporary];
  run.say('reset', `Deleting contents of directories: [${directories.join(' ')}]`);
  await empty(run, directories);
  run.say('reset', `Deleting files: [${KUBECONFIGS.join(' ')}]`);
  await run.disk.remove(KUBECONFIGS.filter((path) => run.disk.has(path)));
}

/** Returns the administrator's client when the machine has one and the cluster answers it. */
async function reachCluster(run: KubeadmRun): Promise<Api | undefined> {
  if (!run.disk.has(ADMIN_KUBECONFIG)) return undefined;
  const warning = (error: string) =>
    `Unable to fetch the kubeadm-config ConfigMap from cluster: ${error}`;
  return attempt(run, warning, async () => {
    const api = Api.of(run, ADMIN_KUBECONFIG);
    await fetchConfiguration(run, api, 'reset');
    return api;
  });
}

/** `kubeadm reset`. The Node stays in the API. Models: cmd/kubeadm/app/cmd/phases/reset */
export const RESET: Command = {
  modelled: 'force:b cleanup-tmp-dir:b cri-socket cert-dir ignore-preflight-errors:l',
  others: 'config dry-run:b kubeconfig skip-phases',
  run(run, line) {
    checkOwnValues(run, line, {}, '');
    line.expect('cert-dir', PKI_FOLDER);
    return run.as('reset', async () => {
      const api = await reachCluster(run);
      await run.phase('preflight', async () => {
        if (!line.isOn('force')) {
          run.warn(
            'preflight.go:55',
            "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.",
          );
          await run.confirm('reset');
        }
        run.say('preflight', 'Running pre-flight checks');
      });
      await run.phase('remove-etcd-member', () => removeMember(run, api));
      await run.phase('cleanup-node', () => cleanUp(run, line));
      run.node.out(WAS_RESET);
    });
  },
};
