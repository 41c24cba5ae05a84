import type { Pod } from '../api/core/pod/fields.ts';
import type { KubeletSettings, Texts } from './start/KubeletSettings.ts';
import type { Hardware, MachineConfig } from '../api/ClusterConfig.ts';

interface Installed {
  readonly machine: Pick<MachineConfig, 'ip' | 'cpu' | 'memory'>;
  readonly staticPods: readonly Pod[];
}

/** The properties of a machine that its kubelet reports. */
export class MachineFacts {
  readonly ip: string;
  /** The Pods that kubeadm has put into the kubelet's manifest folder. */
  readonly staticPods: readonly Pod[];
  readonly #installed: Hardware;
  readonly #configuration: { readonly settings: KubeletSettings };

  constructor(
    { machine, staticPods }: Installed,
    configuration: { readonly settings: KubeletSettings },
  ) {
    this.ip = machine.ip;
    this.#installed = machine;
    this.staticPods = staticPods;
    this.#configuration = configuration;
  }

  get cpu(): string {
    return (this.settings.resized ?? this.#installed).cpu;
  }

  get memory(): string {
    return (this.settings.resized ?? this.#installed).memory;
  }

  /** What the running kubelet has read at its start. */
  get settings(): KubeletSettings {
    return this.#configuration.settings;
  }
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
