import type { BuiltImage } from '../../api/DockerCall.ts';

/** The claims of a ServiceAccount token; the token is computed when its file is read. */
export interface TokenSource {
  readonly namespace: string;
  readonly account: string;
  readonly pod: { readonly name: string; readonly uid: string };
  readonly audience?: string;
  readonly seconds: number;
}

/** The files of a ConfigMap, Secret, downward API or projected volume, by relative path. */
export type ProjectedFiles = Readonly<
  Record<string, { readonly content: string | TokenSource; readonly mode: number }>
>;

/** The image of an image volume. One that `docker` has built has `files` over those of its base. */
export interface VolumeImage {
  readonly from: string;
  readonly files?: BuiltImage['files'];
}

/** A volume in a container. */
export interface ContainerMount {
  readonly path: string;
  /** The volume's name in the Pod. */
  readonly volume: string;
  /** The key of the volume's root on a `Disk`; empty for a volume with `files` or `image`. */
  readonly source: string;
  readonly readOnly: boolean;
  readonly subPath?: string;
  /** The kubelet replaces them when their objects change, except with a `subPath`. */
  readonly files?: ProjectedFiles;
  readonly image?: VolumeImage;
  /** The kubelet's name for the source of `files`, unless it is `projected`. */
  readonly plugin?: string;
  /** Time at which `files` were written, µs. */
  readonly writtenAt?: number;
  /** When the links at the top were created, by name, if that was before `writtenAt`. */
  readonly linkedAt?: Readonly<Record<string, number>>;
  /** The Pod's `fsGroup`, where it applies to the volume. */
  readonly group?: number;
  /** Mode of the root if it has to be created. */
  readonly mode?: number;
  /** The root is created as a file. */
  readonly isFile?: boolean;
  /** A new root gets `lost+found`, as from `mkfs.ext4`. */
  readonly hasLostFound?: true;
  /** A file server or a driver that is not simulated decides who owns its files. */
  readonly isOwnerUnknown?: true;
  /** A lock on one of its files also holds on other nodes. */
  readonly sharesLocks?: true;
  readonly inMemory?: boolean;
  /** The size of a tmpfs or of a disk. */
  readonly sizeBytes?: number;
}
