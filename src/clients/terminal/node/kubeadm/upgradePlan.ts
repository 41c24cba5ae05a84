import { releaseImages } from '../../../../engine/bootstrap/manifests.ts';
import { KUBERNETES_VERSION } from '../../../../engine/api/release.ts';
import { klog } from '../../../../engine/startup/klog.ts';
import { valueAt } from '../../../kubectl/print/read.ts';
import { compareVersions, minorOf, releasesOf } from '../releases.ts';
import { adminApi } from './adminApi.ts';
import type { Api } from './Api.ts';
import type { Command } from './Command.ts';
import { fetchConfiguration, resolveVersion } from './configuration.ts';
import { fail, wrapped } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { COMPONENTS } from './preflight.ts';
import { table } from './table.ts';
import type { Instance } from './versions.ts';
import { checkClusterHealth, instancesOf, kubeletsOf, tagOf } from './versions.ts';

const HEAD = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET'];
const LINE = `${'_'.repeat(69)}\n\n`;

const CONFIGS = `
The table below shows the current state of component configs as understood by this version of kubeadm.
Configs that have a "yes" mark in the "MANUAL UPGRADE REQUIRED" column require manual config upgrade or
resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually
upgrade to is denoted in the "PREFERRED VERSION" column.

${table([
  ['API GROUP', 'CURRENT VERSION', 'PREFERRED VERSION', 'MANUAL UPGRADE REQUIRED'],
  ['kubeproxy.config.k8s.io', 'v1alpha1', 'v1alpha1', 'no'],
  ['kubelet.config.k8s.io', 'v1beta1', 'v1beta1', 'no'],
])}${LINE}`;

/** The versions in a cluster. */
interface Installed {
  /** That of the newest API server. */
  readonly cluster: string;
  readonly instances: ReadonlyMap<string, readonly Instance[]>;
  readonly dns: string;
}

async function installedIn(api: Api): Promise<Installed> {
  const instances = new Map([['kubelet', await kubeletsOf(api)]]);
  for (const component of COMPONENTS) instances.set(component, await instancesOf(api, component));
  const servers = instances.get('kube-apiserver')!.map((i) => i.version);
  const cluster = servers.sort(compareVersions).at(-1) ?? fail('no kube-apiserver Pod was found');
  const dns = await api.find('/apis/apps/v1/namespaces/kube-system/deployments/coredns');
  return { cluster, instances, dns: tagOf(valueAt(dns, 'spec.template.spec')) };
}

function upgradeText(run: KubeadmRun, now: Installed, target: string, title: string): string {
  const rows = (component: string, to = target) =>
    now.instances.get(component)!.map(({ node, version }) => [component, node, version, to]);
  const { coredns, etcd } = releaseImages(run.version);
  const tag = (image: string): string => image.replace(/.*:/, '');
  const components = [
    ...COMPONENTS.slice(0, 3).flatMap((name) => rows(name)),
    ['kube-proxy', '', now.cluster.slice(1), target],
    ['CoreDNS', '', now.dns, tag(coredns)],
    ...rows('etcd', tag(etcd)),
  ];
  const note = `Note: Before you can perform this upgrade, you have to update kubeadm to ${target}.\n\n`;
  return `Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':
${table([HEAD, ...rows('kubelet')])}
Upgrade to the latest ${title}:

${table([HEAD, ...components])}
You can now apply the upgrade by executing the following command:

\tkubeadm upgrade apply ${target}

${compareVersions(run.version, target) < 0 ? note : ''}${LINE}`;
}

/** Returns the newest release that this kubeadm offers. */
function stableVersion(run: KubeadmRun): string {
  const minor = minorOf(run.version);
  const fallback = `remote version is much newer: ${KUBERNETES_VERSION}; falling back to: stable-1.${minor}`;
  if (minor < minorOf(KUBERNETES_VERSION))
    run.node.err(`${klog('I', run.now, 'version.go:260', fallback)}\n`);
  return resolveVersion(run, 'stable');
}

async function plan(run: KubeadmRun, api: Api, wanted: string | undefined): Promise<void> {
  const tag = 'upgrade/versions';
  run.say('upgrade', 'Fetching available versions to upgrade to');
  const now = await wrapped(`[${tag}] FATAL`, () => installedIn(api));
  run.say(tag, `Cluster version: ${now.cluster.slice(1)}`, `kubeadm version: ${run.version}`);
  const stable = wanted ?? stableVersion(run);
  run.say(tag, `Target version: ${stable}`);
  const series = `version in the v1.${minorOf(now.cluster)} series`;
  const patch = wanted ?? releasesOf(minorOf(now.cluster))[0] ?? now.cluster;
  run.say(tag, `Latest ${series}: ${patch}`);
  const upgrades = [
    compareVersions(now.cluster, patch) < 0 ? upgradeText(run, now, patch, series) : '',
    compareVersions(patch, stable) < 0 ? upgradeText(run, now, stable, 'stable version') : '',
  ];
  run.node.out(`\n${upgrades.join('')}${CONFIGS}`);
}

/** `kubeadm upgrade plan`. Models: cmd/kubeadm/app/phases/upgrade/compute.go */
export const UPGRADE_PLAN: Command = {
  modelled: 'kubeconfig ignore-preflight-errors:l',
  others: `allow-experimental-upgrades:b allow-release-candidate-upgrades:b config etcd-upgrade:b
print-config:b output allow-missing-template-keys:b show-managed-fields:b`,
  run: (run, line) =>
    run.as('token', async () => {
      const [given] = line.operands;
      const api = await adminApi(run, line);
      run.say('preflight', 'Running pre-flight checks.');
      await wrapped('[upgrade/init config] FATAL', () =>
        fetchConfiguration(run, api, 'upgrade/config'),
      );
      const ignored = line.list('ignore-preflight-errors');
      await wrapped('[upgrade/health] FATAL', () => checkClusterHealth(run, api, ignored));
      await plan(run, api, given && resolveVersion(run, given));
    }),
};
