import { goYaml } from '../../go/yaml/goYaml.ts';
import { POD_NETWORK_FILE } from '../../api/nodePaths.ts';
import { POD_NETWORK } from '../manifests.ts';
import type { FileSet } from './FileSet.ts';
import { fileOf } from './FileSet.ts';

/** The types of the objects of `POD_NETWORK`, by resource. */
const TYPES: Readonly<Record<string, object>> = {
  serviceaccounts: { apiVersion: 'v1', kind: 'ServiceAccount' },
  configmaps: { apiVersion: 'v1', kind: 'ConfigMap' },
  daemonsets: { apiVersion: 'apps/v1', kind: 'DaemonSet' },
};

/** Returns the manifest that a prepared machine has in place of a download. */
export function podNetworkFiles(at: number): FileSet {
  const documents = POD_NETWORK.map(({ path, object }) =>
    goYaml({ ...TYPES[path.split('/').at(-1)!], ...object }),
  );
  const text = `# The Pod network. After "kubeadm init": kubectl apply -f ${POD_NETWORK_FILE}\n`;
  return { [POD_NETWORK_FILE]: fileOf(text + documents.join('---\n'), at) };
}
