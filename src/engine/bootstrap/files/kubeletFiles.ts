import { goYaml } from '../../go/yaml/goYaml.ts';
import type { MachineConfig } from '../../api/ClusterConfig.ts';
import { isKubeletLabel, KUBEADM_KUBELET_CONFIG } from '../../api/kubeletDefaults.ts';
import {
  KUBELET_CONFIG,
  KUBELET_FLAGS,
  KUBELET_FOLDER,
  RUNTIME_ENDPOINT,
} from '../../api/nodePaths.ts';
import type { FileSet } from './FileSet.ts';
import { fileOf } from './FileSet.ts';
import { taintSpec } from '../../api/helpers/taintSpec.ts';

type Registration = Pick<MachineConfig, 'labels' | 'taints' | 'evictionHard'>;

/** kubeadm sets the label and the taint of a control-plane node through the API, not by flags. */
function flagsOf({ labels, taints, evictionHard }: Registration): readonly string[] {
  const pairs = Object.entries(labels).filter(([key]) => isKubeletLabel(key));
  const own = taints.filter(({ key = '' }) => !key.startsWith('node-role.kubernetes.io/'));
  const texts = own.map(taintSpec);
  return [
    ...(evictionHard === false ? ['--eviction-hard='] : []),
    ...(pairs.length > 0 ? [`--node-labels=${pairs.map((pair) => pair.join('=')).join()}`] : []),
    ...(texts.length > 0 ? [`--register-with-taints=${texts.join()}`] : []),
  ];
}

/**
 * Returns the files of kubeadm's phase `kubelet-start`.
 * Models: cmd/kubeadm/app/phases/kubelet
 */
export function kubeletFiles(
  machine: Registration,
  at: number,
  config = KUBEADM_KUBELET_CONFIG,
): FileSet {
  const instance = `containerRuntimeEndpoint: "${RUNTIME_ENDPOINT}"\n`;
  return {
    [KUBELET_CONFIG]: fileOf(goYaml(config), at),
    [`${KUBELET_FOLDER}/instance-config.yaml`]: fileOf(instance, at),
    [KUBELET_FLAGS]: fileOf(`KUBELET_KUBEADM_ARGS="${flagsOf(machine).join(' ')}"\n`, at),
  };
}
