import type { FileSet } from './FileSet.ts';
import { fileOf } from './FileSet.ts';

/** The packages that apt has. */
export const PACKAGES = ['kubeadm', 'kubectl', 'kubelet'];

export const APT_SOURCE = '/etc/apt/sources.list.d/kubernetes.list';
export const APT_INDEXES = '/var/lib/apt/lists';
export const DPKG_STATUS = '/var/lib/dpkg/status';

/** Returns the version of a release's packages: `1.36.3-1.1`. */
export function debianVersion(version: string): string {
  return `${version.slice(1)}-1.1`;
}

/** Returns what `apt-get update` keeps of the repository of a minor version. */
export function aptIndexFiles(minor: number, at: number): FileSet {
  const path = `${APT_INDEXES}/pkgs.k8s.io_core:_stable:_v1.${minor}_deb_InRelease`;
  return { [path]: fileOf(`Label: isv:kubernetes:core:stable:v1.${minor}\n`, at) };
}

/** Returns dpkg's record of installed packages. */
export function dpkgFiles(
  packages: readonly { name: string; version: string; isHeld: boolean }[],
  at: number,
): FileSet {
  const stanzas = packages.map(
    ({ name, version, isHeld }) =>
      `Package: ${name}\nStatus: ${isHeld ? 'hold' : 'install'} ok installed\nVersion: ${debianVersion(version)}\n`,
  );
  return { [DPKG_STATUS]: fileOf(stanzas.join('\n'), at) };
}

/** Returns the files of apt and dpkg after the official installation, which holds the packages. */
export function aptFiles(version: string, at: number): FileSet {
  const minor = Number(version.split('.')[1]);
  const source = `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v1.${minor}/deb/ /\n`;
  const packages = PACKAGES.map((name) => ({ name, version, isHeld: true }));
  return {
    [APT_SOURCE]: fileOf(source, at),
    ...aptIndexFiles(minor, at),
    ...dpkgFiles(packages, at),
  };
}
