import type { MachineFile } from '../../api/ClusterCommand.ts';

/** Files by absolute path. Their parents are not listed. */
export type FileSet = Readonly<Record<string, MachineFile>>;

/** What kubeadm needs to write the files of a node. */
export interface NodeSetup {
  readonly name: string;
  readonly ip: string;
  /** The URL of the cluster's API. */
  readonly endpoint: string;
  /** The time of the files and of their certificates, µs. */
  readonly at: number;
  /** The end of the certificates; by default a year later. */
  readonly until?: number;
  /** Further names and addresses for the API server's certificate. */
  readonly extraNames?: readonly string[];
}

/** The mode of keys and kubeconfigs. */
export const PRIVATE = 0o600;

/** Returns a file of root. */
export function fileOf(text: string, at: number, mode = 0o644): MachineFile {
  return { kind: 'file', text, mode, uid: 0, gid: 0, modifiedAt: at };
}

/** Returns an empty directory of root. */
export function directoryOf(at: number): MachineFile {
  return { ...fileOf('', at, 0o755), kind: 'directory' };
}

/** Returns a symbolic link. */
export function linkOf(target: string, at: number): MachineFile {
  return { ...fileOf(target, at, 0o777), kind: 'link' };
}
