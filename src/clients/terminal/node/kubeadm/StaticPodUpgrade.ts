import { MIRROR } from '../../../../engine/api/core/pod/mirror.ts';
import { KUBERNETES_FOLDER } from '../../../../engine/api/nodePaths.ts';
import type { FileSet } from '../../../../engine/bootstrap/files/FileSet.ts';
import { fileOf, PRIVATE } from '../../../../engine/bootstrap/files/FileSet.ts';
import { formatTime } from '../../../../engine/shell/text/formatTime.ts';
import { MINUTE, SECOND } from '../../../../engine/sim/time.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { labelsAt } from '../../../kubectl/print/read.ts';
import type { Api } from './Api.ts';
import { SYSTEM } from './Api.ts';
import type { CommandLine } from './CommandLine.ts';
import { yamlMap } from './configuration.ts';
import { selected } from './controlPlanePhases.ts';
import { EtcdMembers } from './EtcdMembers.ts';
import { fail, KubeadmError } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { COMPONENTS, isReady, manifestPath } from './preflight.ts';
import { renew } from './renewal.ts';
import { manifestsOf } from './staticPods.ts';
import { tagOf } from './versions.ts';

const TAG = 'upgrade/staticpods';
const RESTART = { timeoutUs: 5 * MINUTE, intervalUs: SECOND };

/** The certificates that are renewed with each component. */
const RENEWED: Readonly<Record<string, string>> = {
  etcd: 'etcd-server etcd-peer etcd-healthcheck-client',
  'kube-apiserver': 'apiserver apiserver-kubelet-client front-proxy-client apiserver-etcd-client',
  'kube-controller-manager': 'controller-manager.conf',
  'kube-scheduler': 'scheduler.conf',
};

/** Replaces the static Pods of a machine one by one. Models: cmd/kubeadm/app/phases/upgrade/staticpods.go */
export class StaticPodUpgrade {
  readonly #run: KubeadmRun;
  readonly #api: Api;
  readonly #cluster: Json;
  readonly #line: CommandLine;
  readonly #backups: string;
  /** The manifests that have been replaced, as they were. */
  #replaced: FileSet = {};

  constructor(run: KubeadmRun, api: Api, cluster: Json, line: CommandLine) {
    this.#run = run;
    this.#api = api;
    this.#cluster = cluster;
    this.#line = line;
    const time = formatTime('%Y-%m-%d-%H-%M-%S', run.now);
    this.#backups = `${KUBERNETES_FOLDER}/tmp/kubeadm-backup-manifests-${time}`;
  }

  /** Upgrades all components. When one does not come back, the old manifests are restored. */
  async perform(): Promise<void> {
    const run = this.#run;
    const manifests = manifestsOf(run, this.#cluster);
    const folder = `${KUBERNETES_FOLDER}/tmp/kubeadm-upgraded-manifests${run.randomText(10, '0123456789')}`;
    run.say(TAG, `Writing new Static Pod manifests to "${folder}"`);
    try {
      if (this.#line.isOn('etcd-upgrade', true)) await this.#upgradeEtcd(manifests);
      this.#replaced = {};
      for (const component of COMPONENTS.slice(0, 3)) await this.#upgrade(component, manifests);
    } catch (error) {
      if (!(error instanceof KubeadmError)) throw error;
      await run.write(this.#replaced);
      fail(
        `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${error.message}`,
      );
    }
    await this.#renew(['admin.conf', 'super-admin.conf'], false);
  }

  async #upgradeEtcd(manifests: FileSet): Promise<void> {
    const run = this.#run;
    const members = await EtcdMembers.find(run, this.#api);
    await members.checkHealth();
    const path = manifestPath('etcd');
    const [present, desired] = [run.disk.text(path), manifests[path]!.text].map((text) =>
      tagOf(yamlMap(text ?? '')['spec']),
    );
    if (present!.localeCompare(desired!, 'en', { numeric: true }) > 0) {
      const why = `the desired etcd version "${desired}" is older than the currently installed "${present}". Skipping etcd upgrade`;
      return run.say('upgrade/etcd', `Non fatal issue encountered during upgrade: ${why}`);
    }
    await this.#upgrade('etcd', manifests);
    run.say('upgrade/etcd', 'Waiting for etcd to become available');
    await members.checkHealth();
  }

  async #upgrade(component: string, manifests: FileSet): Promise<void> {
    const run = this.#run;
    const path = manifestPath(component);
    const old = fileOf(run.disk.text(path) ?? '', run.now, PRIVATE);
    await run.mark(`control-plane/${component}`);
    run.say(TAG, `Preparing for "${component}" upgrade`);
    await this.#renew(RENEWED[component]!.split(' '), true);
    if (old.text === manifests[path]!.text)
      return run.say(TAG, `Current and new manifests of ${component} are equal, skipping upgrade`);
    const podPath = `${SYSTEM}/pods/${component}-${run.machine.name}`;
    const hashOf = (pod: Json | undefined) => labelsAt(pod, 'metadata.annotations')[MIRROR];
    const before = hashOf(await this.#api.find(podPath));
    const backup = `${this.#backups}/${component}.yaml`;
    run.say(TAG, `Moving new manifest to "${path}" and backing up old manifest to "${backup}"`);
    run.say(TAG, 'Waiting for the kubelet to restart the component', 'This can take up to 5m0s');
    this.#replaced = { ...this.#replaced, [path]: old };
    await run.write({ [backup]: old, ...selected(manifests, path) });
    await run.poll(RESTART, async () => {
      const pod = await this.#api.once({ method: 'GET', path: podPath });
      if (hashOf(pod) === before)
        fail(
          `static Pod hash for component ${component} on Node ${run.machine.name} did not change after 5m0s: context deadline exceeded`,
        );
      if (!isReady(pod)) fail(`the new Pod of ${component} is not running`);
    });
    const labelSelector = `component=${component}`;
    const { length } = await this.#api.list(`${SYSTEM}/pods`, { labelSelector });
    run.say('apiclient', `Found ${length} Pods for label selector ${labelSelector}`);
    run.say(TAG, `Component "${component}" upgraded successfully!`);
  }

  async #renew(names: readonly string[], isShown: boolean): Promise<void> {
    const run = this.#run;
    if (!this.#line.isOn('certificate-renewal', true)) return;
    for (const name of names) {
      const result = await renew(run, name, this.#cluster);
      if (!isShown) continue;
      if (result === 'external')
        run.say(TAG, `External CA detected, ${name} certificate can't be renewed`);
      else run.say(TAG, `Renewing ${name} certificate`);
    }
  }
}
