import type { Pod } from '../api/core/pod/fields.ts';
import type { KubeletSettings, Texts } from './start/KubeletSettings.ts';

/** The properties of a machine that its kubelet reports. */
export interface MachineFacts {
  readonly ip: string;
  readonly cpu: string;
  readonly memory: string;
  /** What the running kubelet has read at its start. */
  readonly settings: KubeletSettings;
  /** The Pods that kubeadm has put into the kubelet's manifest folder. */
  readonly staticPods: readonly Pod[];
}

/** Returns the labels with which a kubelet registers its node. */
export function initialLabels(name: string, labels: Texts): Texts {
  return {
    'kubernetes.io/hostname': name,
    'kubernetes.io/os': 'linux',
    'kubernetes.io/arch': 'amd64',
    'beta.kubernetes.io/os': 'linux',
    'beta.kubernetes.io/arch': 'amd64',
    ...labels,
  };
}
