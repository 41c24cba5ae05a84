import type { Taint } from './core/node/fields.ts';

/** A machine as its kubelet reports it. Quantities as Kubernetes writes them. */
export interface MachineConfig {
  readonly name: string;
  readonly ip: string;
  readonly cpu: string;
  readonly memory: string;
  /** When `false`, its kubelet reserves nothing, as with an empty `--eviction-hard=`. */
  readonly evictionHard?: false;
  /** Labels beside those that a kubelet sets itself. */
  readonly labels: Readonly<Record<string, string>>;
  /** Taints that the kubelet registers with. */
  readonly taints: readonly Taint[];
  /** Full names of images on its disk: `docker.io/library/nginx:1.27`. */
  readonly images: readonly string[];
}

/** The CPUs and the memory of a machine. */
export type Hardware = Pick<MachineConfig, 'cpu' | 'memory'>;

/** Workers and workloads that a cluster has from its start; see `engine/preset`. */
export interface Preset {
  readonly nodes: number;
  /** Pods of the workloads; the add-ons have two more on each node. */
  readonly pods: number;
  /** Number of Deployments, each with a Service. */
  readonly services: number;
  /** Whether each Pod has a readiness probe. */
  readonly probes?: boolean;
}

/** A stage of opening a preset. */
export type OpeningStage = 'controlPlane' | 'nodes' | 'pods' | 'caches';

/** Receives the stage and the share of the whole work that is done, from 0 to 1. */
export type OnProgress = (stage: OpeningStage, done: number) => void;

/** A cluster's configuration. Together with the commands it is the whole input of a run. */
export interface ClusterConfig {
  readonly seed: number;
  /** 0 to 7; each has etcd, kube-apiserver, kube-scheduler and kube-controller-manager. */
  readonly controlPlanes: readonly MachineConfig[];
  /** 0 and more; each has a kubelet and a container runtime, as control-plane machines do. */
  readonly workers: readonly MachineConfig[];
  /** Machines that have the packages of Kubernetes and have not joined. */
  readonly prepared?: readonly MachineConfig[];
  /** The version of Kubernetes that the machines start with; by default the simulated one. */
  readonly version?: string;
  /**
   * Whether to include kube-proxy, CoreDNS, a CNI plugin and control-plane Pods, as with kubeadm.
   */
  readonly addons: boolean;
  /** Leaves kube-proxy out of these, so that no Service works. */
  readonly kubeProxy?: false;
  /** The time at which the clock starts, µs; absent: 2026-01-01. */
  readonly epoch?: number;
  /** When present, `workers` is empty. */
  readonly preset?: Preset;
}
