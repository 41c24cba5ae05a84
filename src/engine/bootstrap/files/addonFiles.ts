import { goYaml } from '../../go/yaml/goYaml.ts';
import type { Manifest } from '../../api/kubeadm/Manifest.ts';
import { API_PORT } from '../../api/kubeconfig/clusterEndpoint.ts';
import { EBPF_AGENT_FILE, POD_NETWORK_FILE } from '../../api/nodePaths.ts';
import { ebpfAgentAddon, POD_NETWORK } from '../manifests.ts';
import type { FileSet } from './FileSet.ts';
import { fileOf } from './FileSet.ts';

/** The types of the add-ons' objects, by resource. */
const TYPES: Readonly<Record<string, object>> = {
  serviceaccounts: { apiVersion: 'v1', kind: 'ServiceAccount' },
  configmaps: { apiVersion: 'v1', kind: 'ConfigMap' },
  daemonsets: { apiVersion: 'apps/v1', kind: 'DaemonSet' },
};

function manifestText(comment: string, manifests: readonly Manifest[]): string {
  const documents = manifests.map(({ path, object }) =>
    goYaml({ ...TYPES[path.split('/').at(-1)!], ...object }),
  );
  return `# ${comment}\n${documents.join('---\n')}`;
}

/** Returns the manifest that a prepared machine has in place of a download. */
export function podNetworkFiles(at: number): FileSet {
  const comment = `The Pod network. After "kubeadm init": kubectl apply -f ${POD_NETWORK_FILE}`;
  return { [POD_NETWORK_FILE]: fileOf(manifestText(comment, POD_NETWORK), at) };
}

/** Returns the manifest of the eBPF agent, for an API server at an address. */
export function ebpfAgentFiles(host: string, at: number): FileSet {
  const comment = `The eBPF agent, which replaces kube-proxy. It expects the API server at ${host}.`;
  const manifests = ebpfAgentAddon(host, String(API_PORT));
  return { [EBPF_AGENT_FILE]: fileOf(manifestText(comment, manifests), at) };
}
