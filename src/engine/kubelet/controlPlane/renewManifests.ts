import type { Pod } from '../../api/core/pod/fields.ts';
import { ETCD_DIRECTORY } from '../../api/etcdFiles.ts';
import type { HostFiles } from '../../runtime/files/HostFiles.ts';
import type { ControlPlaneManifests } from './manifests.ts';

/** Earlier releases wrote a `hostPort`, and none of these flags. */
function isOutdated(text: string): boolean {
  return (
    text.includes(' hostPort: ') && !/--(?:client-ca|authentication-kube|peer-cert)/.test(text)
  );
}

/** Moves the three places that name etcd's data to where a Pod has them. */
function withDataOf({ spec }: Pod, text: string): string {
  const { command = [], volumeMounts = [] } = spec!.containers![0]!;
  const isData = ({ name }: { readonly name?: string }): boolean => name === 'etcd-data';
  const places = {
    '--data-dir=': command.find((word) => word.startsWith('--data-dir='))?.split('=')[1],
    'mountPath: ': volumeMounts.find(isData)?.mountPath,
    ' path: ': spec!.volumes?.find(isData)?.hostPath?.path,
  };
  return Object.entries(places).reduce(
    (all, [key, path = ETCD_DIRECTORY]) => all.replace(key + ETCD_DIRECTORY, () => key + path),
    text,
  );
}

/**
 * Replaces the reduced manifests of earlier releases, which stored clusters and recorded commands
 * contain, by kubeadm's. Returns whether there was one.
 */
export function renewManifests(manifests: ControlPlaneManifests, host: HostFiles): boolean {
  const outdated = [...manifests.values()].flatMap(({ pod, path }) => {
    const file = host.isAsInstalled(path) ? undefined : host.get(path);
    const text = file && isOutdated(file.text) && host.installed(path)?.text;
    return text ? [{ path, file: { ...file, text: withDataOf(pod, text) } }] : [];
  });
  for (const { path, file } of outdated) host.put(path, file);
  return outdated.length > 0;
}
