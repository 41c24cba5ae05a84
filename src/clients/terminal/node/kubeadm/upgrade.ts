import {
  KUBELET_CONFIG,
  KUBELET_KUBECONFIG,
  KUBERNETES_FOLDER,
} from '../../../../engine/api/nodePaths.ts';
import { fileOf } from '../../../../engine/bootstrap/files/FileSet.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { textAt } from '../../../kubectl/print/read.ts';
import { adminApi } from './adminApi.ts';
import { Api } from './Api.ts';
import type { Command } from './Command.ts';
import type { CommandLine } from './CommandLine.ts';
import {
  fetchConfiguration,
  fetchKubeletConfig,
  resolveVersion,
  settingsOf,
} from './configuration.ts';
import { selected } from './controlPlanePhases.ts';
import { pullImages } from './images.ts';
import { fail, wrapped } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { filesOfKubelet, PATCHED } from './kubeletPhases.ts';
import { manifestPath } from './preflight.ts';
import { StaticPodUpgrade } from './StaticPodUpgrade.ts';
import { applyAddons, grantJoinRights, uploadConfig } from './uploadPhases.ts';
import { checkClusterHealth, instancesOf, skewErrors } from './versions.ts';

const PREFLIGHT = 'upgrade/preflight';
const NO_CONTROL_PLANE = 'Not a control plane node.';
const FLAGS = 'kubeconfig certificate-renewal:b etcd-upgrade:b ignore-preflight-errors:l';
const OTHERS = 'config dry-run:b patches skip-phases';

/** What an upgrade starts from. `cluster` has the version to reach. */
interface Upgrade {
  readonly line: CommandLine;
  readonly api: Api;
  readonly cluster: Json;
  readonly kubelet: Json;
}

async function enforceSkew(run: KubeadmRun, { line, api, cluster }: Upgrade): Promise<void> {
  const target = settingsOf(cluster).version;
  run.say(PREFLIGHT, `You have chosen to upgrade the cluster version to "${target}"`);
  const present = textAt(await api.get('/version'), 'gitVersion');
  run.say('upgrade/versions', `Cluster version: ${present}`, `kubeadm version: ${run.version}`);
  const { fatal, skippable } = skewErrors({ target, cluster: present, kubeadm: run.version });
  const invalid = 'the version argument is invalid due to these';
  if (fatal.length > 0)
    fail(
      `${invalid} fatal errors:\n\n${fatal.join('')}\nPlease fix the misalignments highlighted above and try upgrading again`,
    );
  if (skippable.length === 0) return;
  if (!line.isOn('force'))
    fail(
      `${invalid} errors:\n\n${skippable.join('')}\nCan be bypassed if you pass the --force flag`,
    );
  run.say(
    PREFLIGHT,
    `Found ${skippable.length} potential version compatibility errors but skipping since the --force flag is set: \n\n${skippable.join('')}`,
  );
}

async function upgradeControlPlane(
  run: KubeadmRun,
  { line, api, cluster }: Upgrade,
  intro: string,
) {
  run.say('upgrade/control-plane', intro);
  await wrapped("couldn't complete the static Pod upgrade", () =>
    new StaticPodUpgrade(run, api, cluster, line).perform(),
  );
  run.say(
    'upgrade/control-plane',
    'The control plane instance for this node was successfully upgraded!',
  );
}

/** Writes the cluster's KubeletConfiguration to the machine. The kubelet is not restarted. */
async function writeKubeletConfig(run: KubeadmRun, kubelet: Json): Promise<void> {
  const time = run.randomText(10, '0123456789');
  const backup = `${KUBERNETES_FOLDER}/tmp/kubeadm-kubelet-config${time}/config.yaml`;
  run.say('upgrade', `Backing up kubelet config file to ${backup}`);
  run.say('patches', PATCHED);
  run.say('kubelet-start', `Writing kubelet configuration to file "${KUBELET_CONFIG}"`);
  const old = fileOf(run.disk.text(KUBELET_CONFIG) ?? '', run.now);
  await run.write({ [backup]: old, ...selected(filesOfKubelet(run, kubelet), KUBELET_CONFIG) });
  run.say(
    'upgrade/kubelet-config',
    'The kubelet configuration for this node was successfully upgraded!',
  );
}

/** The add-ons follow the last control-plane node. */
async function upgradeAddons(run: KubeadmRun, { api, cluster }: Upgrade): Promise<void> {
  const { version } = settingsOf(cluster);
  const behind = (await instancesOf(api, 'kube-apiserver')).filter((i) => i.version !== version);
  if (behind.length === 0) return applyAddons(run, api, cluster);
  const nodes = behind.map((i) => i.node).join(' ');
  run.say(
    'upgrade/addon',
    `Skipping upgrade of addons because control plane instances [${nodes}] have not been upgraded`,
  );
}

function sayKubeconfigs(run: KubeadmRun): void {
  run.say('upgrade/kubeconfig', 'The kubeconfig files for this node were successfully upgraded!');
}

async function apply(run: KubeadmRun, line: CommandLine, version: string): Promise<void> {
  const api = await adminApi(run, line);
  const upgrade = await wrapped('[upgrade] FATAL', async () => {
    const cluster = {
      ...(await fetchConfiguration(run, api, 'upgrade')),
      kubernetesVersion: version,
    };
    return { line, api, cluster, kubelet: await fetchKubeletConfig(api) };
  });
  const ignored = line.list('ignore-preflight-errors');
  await run.phase('preflight', async () => {
    run.say(PREFLIGHT, 'Running preflight checks');
    await checkClusterHealth(run, api, ignored);
    await enforceSkew(run, upgrade);
    if (!line.isOn('yes') && !line.isOn('force')) await run.confirm('upgrade');
    await pullImages(run, PREFLIGHT, version, ignored);
  });
  const intro = `Upgrading your static Pod-hosted control plane to version "${version}" (timeout: 5m0s)...`;
  await run.phase('control-plane', () => upgradeControlPlane(run, upgrade, intro));
  await run.phase('upload-config', () => uploadConfig(run, api, upgrade.cluster, upgrade.kubelet));
  sayKubeconfigs(run);
  await run.phase('kubelet-config', () => writeKubeletConfig(run, upgrade.kubelet));
  await run.phase('bootstrap-token', () => {
    run.say('upgrade/bootstrap-token', 'Configuring bootstrap token and cluster-info RBAC rules');
    return grantJoinRights(run, api);
  });
  await upgradeAddons(run, upgrade);
  run.node.out(`
[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${version}".

[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.
`);
}

const hasControlPlane = (run: KubeadmRun): boolean => run.disk.has(manifestPath('kube-apiserver'));

/** Reads the configurations that the cluster has now. */
async function nodeUpgrade(run: KubeadmRun, line: CommandLine): Promise<Upgrade> {
  const api = hasControlPlane(run) ? await adminApi(run, line) : await workerApi(run);
  return wrapped('unable to fetch the kubeadm-config ConfigMap', async () => {
    const cluster = await fetchConfiguration(run, api, 'upgrade');
    return { line, api, cluster, kubelet: await fetchKubeletConfig(api) };
  });
}

async function upgradeNode(run: KubeadmRun, line: CommandLine): Promise<void> {
  const isControlPlane = hasControlPlane(run);
  const upgrade = await nodeUpgrade(run, line);
  const { version } = settingsOf(upgrade.cluster);
  await run.phase('preflight', () => {
    run.say(PREFLIGHT, 'Running pre-flight checks');
    if (!isControlPlane) return run.say(PREFLIGHT, `Skipping prepull. ${NO_CONTROL_PLANE}`);
    return pullImages(run, PREFLIGHT, version, line.list('ignore-preflight-errors'));
  });
  if (isControlPlane) {
    const intro = `Upgrading your Static Pod-hosted control plane instance to version "${version}"...`;
    await run.phase('control-plane', () => upgradeControlPlane(run, upgrade, intro));
    sayKubeconfigs(run);
  } else {
    for (const phase of ['control-plane', 'kubeconfig'])
      run.say(`upgrade/${phase}`, `Skipping phase. ${NO_CONTROL_PLANE}`);
  }
  await run.phase('kubelet-config', () => writeKubeletConfig(run, upgrade.kubelet));
  if (isControlPlane) return upgradeAddons(run, upgrade);
  for (const addon of ['coredns', 'kube-proxy'])
    run.say('upgrade/addon', `Skipping the addon/${addon} phase. ${NO_CONTROL_PLANE}`);
}

function workerApi(run: KubeadmRun): Promise<Api> {
  const context = `couldn't create a Kubernetes client from file "${KUBELET_KUBECONFIG}"`;
  return wrapped(context, () => Api.of(run, KUBELET_KUBECONFIG));
}

/** `kubeadm upgrade apply` and `node`. Models: cmd/kubeadm/app/cmd/phases/upgrade */
export const UPGRADE_COMMANDS: Readonly<Record<string, Command>> = {
  'upgrade apply': {
    modelled: `${FLAGS} yes:b force:b`,
    others: `${OTHERS} allow-experimental-upgrades:b allow-release-candidate-upgrades:b print-config:b`,
    run(run, line) {
      const [given, ...more] = line.operands;
      if (more.length > 0) fail('too many arguments. Required arguments: [version]');
      if (!given) fail('missing one or more required arguments. Required arguments: [version]');
      const version = resolveVersion(run, given);
      return run.as('upgrade', () => apply(run, line, version));
    },
  },
  'upgrade node': {
    modelled: FLAGS,
    others: OTHERS,
    run: (run, line) => run.as('upgrade', () => upgradeNode(run, line)),
  },
  'upgrade node phase kubelet-config': {
    modelled: 'kubeconfig',
    others: 'config dry-run:b patches',
    run: (run, line) =>
      run.as('token', async () => writeKubeletConfig(run, (await nodeUpgrade(run, line)).kubelet)),
  },
};
