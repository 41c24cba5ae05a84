import { KUBEADM_KUBELET_CONFIG } from '../../../../engine/api/kubeletDefaults.ts';
import { PKI_FOLDER } from '../../../../engine/api/nodePaths.ts';
import { adminApi } from './adminApi.ts';
import type { Command } from './Command.ts';
import type { CommandLine } from './CommandLine.ts';
import { checkOwnValues, readConfigFile } from './configFile.ts';
import { overlaid } from './configuration.ts';
import { writeEtcdManifest, writeManifests } from './controlPlanePhases.ts';
import { clusterOf } from './init.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { COMPONENTS } from './preflight.ts';
import { manifestsOf } from './staticPods.ts';
import { applyAddons, uploadClusterConfig, uploadKubeletConfig } from './uploadPhases.ts';

const MANIFEST_FLAGS = {
  modelled: `config cert-dir control-plane-endpoint apiserver-advertise-address apiserver-bind-port:i
kubernetes-version pod-network-cidr`,
  others: `dry-run:b feature-gates image-repository patches service-cidr apiserver-extra-args
controller-manager-extra-args scheduler-extra-args`,
};

/** As in kubeadm, a single phase reads its flags and `--config`, and not the cluster's ConfigMap. */
function givenConfiguration(run: KubeadmRun, line: CommandLine) {
  const file = readConfigFile(run, line);
  line.expect('cert-dir', PKI_FOLDER);
  checkOwnValues(run, line, file['InitConfiguration'] ?? {}, 'localAPIEndpoint.advertiseAddress');
  return {
    cluster: clusterOf(run, line, file['ClusterConfiguration'] ?? {}),
    kubelet: overlaid(KUBEADM_KUBELET_CONFIG, file['KubeletConfiguration'] ?? {}),
    proxy: file['KubeProxyConfiguration'],
  };
}

function manifestPhase(components: readonly string[]): Command {
  return {
    ...MANIFEST_FLAGS,
    async run(run, line) {
      const manifests = manifestsOf(run, givenConfiguration(run, line).cluster);
      if (components[0] === 'etcd') return writeEtcdManifest(run, manifests);
      return writeManifests(run, manifests, components);
    },
  };
}

function uploadPhase(part: 'all' | 'kubeadm' | 'kubelet'): Command {
  return {
    modelled: 'config kubeconfig',
    others: 'dry-run:b',
    run(run, line) {
      const { cluster, kubelet } = givenConfiguration(run, line);
      return run.as('token', async () => {
        const api = await adminApi(run, line);
        if (part !== 'kubelet') await uploadClusterConfig(run, api, cluster);
        if (part !== 'kubeadm') await uploadKubeletConfig(run, api, kubelet);
      });
    },
  };
}

const PROXY_PHASE: Command = {
  modelled: `config kubeconfig control-plane-endpoint apiserver-advertise-address apiserver-bind-port:i
kubernetes-version pod-network-cidr`,
  others: 'dry-run:b image-repository print-manifest:b',
  run(run, line) {
    const { cluster, proxy } = givenConfiguration(run, line);
    run.skipped = ['addon/coredns'];
    return run.as('token', async () => applyAddons(run, await adminApi(run, line), cluster, proxy));
  },
};

/** The single phases of `init` that reconfigure a cluster. */
export const RECONFIGURING_COMMANDS: Readonly<Record<string, Command>> = {
  'init phase control-plane all': manifestPhase(COMPONENTS.slice(0, 3)),
  'init phase control-plane apiserver': manifestPhase(['kube-apiserver']),
  'init phase control-plane controller-manager': manifestPhase(['kube-controller-manager']),
  'init phase control-plane scheduler': manifestPhase(['kube-scheduler']),
  'init phase addon kube-proxy': PROXY_PHASE,
  'init phase etcd local': manifestPhase(['etcd']),
  'init phase upload-config all': uploadPhase('all'),
  'init phase upload-config kubeadm': uploadPhase('kubeadm'),
  'init phase upload-config kubelet': uploadPhase('kubelet'),
};
