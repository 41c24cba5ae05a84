import type { MachineConfig } from '../../api/ClusterConfig.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { DATABASE_IN_USE, ETCD_DATABASE, ETCD_DIRECTORY } from '../../api/etcdFiles.ts';
import { CLUSTER_ENDPOINT, ENDPOINT_IP } from '../../api/kubeconfig/clusterEndpoint.ts';
import { ebpfAgentFiles, podNetworkFiles } from './addonFiles.ts';
import { authorityFiles, certificateFiles } from './certificateFiles.ts';
import type { FileSet } from './FileSet.ts';
import { fileOf, PRIVATE } from './FileSet.ts';
import { kubeconfigFiles, kubeletCredentials, rootKubeconfig } from './kubeconfigFiles.ts';
import { kubeletFiles } from './kubeletFiles.ts';
import { manifestFiles } from './manifestFiles.ts';
import { packageFiles } from './packageFiles.ts';

/** How a machine was set up before the simulation began. */
export interface Installation {
  readonly machine: MachineConfig;
  /** A prepared machine has the packages only. `first` is the node of `kubeadm init`. */
  readonly role: 'prepared' | 'worker' | 'control-plane' | 'first';
  /** The version of the packages: `v1.36.3`. */
  readonly version: string;
  /** µs. */
  readonly at: number;
  /** The static Pods of a control-plane node. */
  readonly pods: readonly Pod[];
}

/** Returns the files that the packages and kubeadm have left on a machine. */
export function installedFiles({ machine, role, version, at, pods }: Installation): FileSet {
  const packages = packageFiles(version, at);
  if (role === 'prepared')
    return { ...packages, ...podNetworkFiles(at), ...ebpfAgentFiles(machine.ip, at) };
  const setup = { name: machine.name, ip: machine.ip, endpoint: CLUSTER_ENDPOINT, at };
  const node = {
    ...packages,
    ...kubeletFiles(machine, at),
    ...kubeletCredentials(setup),
    ...rootKubeconfig(setup),
  };
  if (role === 'worker') return node;
  return {
    ...node,
    ...authorityFiles(at),
    ...certificateFiles(setup),
    ...kubeconfigFiles(setup, role === 'first'),
    ...manifestFiles(pods, at),
    ...(role === 'first' && ebpfAgentFiles(ENDPOINT_IP, at)),
    [ETCD_DIRECTORY + ETCD_DATABASE]: fileOf(DATABASE_IN_USE, at, PRIVATE),
  };
}
