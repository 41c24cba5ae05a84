import type { Dataplane } from '../api/Dataplane.ts';
import type { Manifest } from '../api/kubeadm/Manifest.ts';
import { ebpfAgentAddon, proxyAddon } from '../bootstrap/manifests.ts';
import { editProxyFile } from '../kubeproxy/ProxyFile.ts';

/** What is to serve the cluster's Services. */
export interface Successor {
  readonly mode: Dataplane;
  readonly scheduler?: string | undefined;
}

/** The files that kubeadm has stored in the ConfigMaps `cluster-info` and `kubeadm-config`. */
interface Stored {
  readonly kubeconfig: string;
  readonly configuration: string;
}

/** Returns the first value of a key, at any depth. */
function valueIn(yaml: string, key: string): string {
  const fields = [...yaml.matchAll(/^ *(\w+): *["']?([^\s"']+)/gm)];
  return fields.find(([, name]) => name === key)?.[2] ?? '';
}

/** Returns the objects of a successor with its DaemonSet last, or else what the cluster lacks for them. */
export function successorManifests(
  { mode, scheduler }: Successor,
  { kubeconfig, configuration }: Stored,
): readonly Manifest[] | string {
  const server = valueIn(kubeconfig, 'server');
  const [, host, port] = /^https:\/\/([^:/]+):(\d+)/.exec(server) ?? [];
  if (!host || !port) return 'the ConfigMap kube-public/cluster-info names no server';
  if (mode === 'ebpf') return ebpfAgentAddon(host, port);
  const version = valueIn(configuration, 'kubernetesVersion');
  if (version === '') return 'the ConfigMap kube-system/kubeadm-config names no kubernetesVersion';
  const settings = { version, podSubnet: valueIn(configuration, 'podSubnet') };
  return proxyAddon(settings, server, (file) => editProxyFile(file, { mode, scheduler }));
}
