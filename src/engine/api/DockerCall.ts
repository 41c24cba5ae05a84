import type { ClusterCommand, MachineFile } from './ClusterCommand.ts';

/**
 * The path of a request command that goes to the container engine of `docker` and `podman`. Its body is
 * a `DockerCall`. No HTTP client can send it: it has no slash.
 */
export const DOCKER_PATH = 'docker';

/** Returns whether a command goes to the container engine. */
export function isDockerCall(command: ClusterCommand): boolean {
  return command.do === 'request' && command.path === DOCKER_PATH;
}

/** Files by path. */
export type FileSet = Readonly<Record<string, MachineFile>>;

/** The settings of an image, which a container can replace. */
export interface ImageConfig {
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  readonly workingDir: string;
  /** `NAME`, `UID` or `UID:GID`; empty for root. */
  readonly user: string;
  /** `80/tcp`. */
  readonly exposed: readonly string[];
  /** `QUIT`. Is undefined for that of the base image. */
  readonly stopSignal?: string;
}

/** An image of the catalogue with the changes of a build. */
export interface BuiltImage {
  /** The digest of the other fields. */
  readonly id: string;
  /** The full name of the base image. */
  readonly from: string;
  readonly config: ImageConfig;
  /** Null hides a file of the base image. */
  readonly files: Readonly<Record<string, MachineFile | null>>;
  /** The base image and the instructions after it, with the bytes that each has added. */
  readonly history: readonly { readonly by: string; readonly bytes: number }[];
}

/** An image as it is listed. `createdAt` is in µs, and 0 for one that was not built here. */
export interface ImageRow extends Omit<BuiltImage, 'files'> {
  readonly tags: readonly string[];
  /** `repository@sha256:…` for each repository that it was pushed to or pulled from. */
  readonly repoDigests: readonly string[];
  readonly createdAt: number;
}

interface ProjectFile {
  readonly path: string;
  readonly text: string;
}

/** Where a push has put an image. */
export interface PushResult {
  readonly registry: string;
  readonly repository: string;
  readonly tag: string;
  /** `sha256:…` */
  readonly digest: string;
  readonly access: 'local' | 'public' | 'private';
}

/** The options of `docker create`. */
export interface ContainerOptions {
  readonly image: string;
  /** An empty name is replaced by a generated one. */
  readonly name: string;
  readonly config: ImageConfig;
  readonly ports: readonly { readonly host: number; readonly container: number }[];
  readonly stdin?: boolean;
  readonly tty?: boolean;
  readonly autoRemove?: boolean;
  readonly isBuildStep?: true;
}

/** A container as it is listed. Times are in µs. */
export interface ContainerRow extends ContainerOptions {
  readonly id: string;
  readonly imageId: string;
  readonly ip: string;
  readonly state: 'created' | 'running' | 'exited';
  readonly createdAt: number;
  readonly startedAt: number;
  readonly finishedAt: number;
  readonly exitCode: number;
}

/** Names an image or a container by its name or by the start of its ID. */
interface Ref {
  readonly ref: string;
}

/** The operations of the container engine. */
export interface DockerApi {
  images(q: object): readonly ImageRow[];
  image(q: Ref): ImageRow;
  pull(q: Ref & { hasCredentials: boolean }): { name: string; id: string; isStandIn: boolean };
  /** Returns the full name. `buildArgs` would repeat the image's build from any directory. */
  tag(q: Ref & { name: string; buildArgs?: readonly string[] }): string;
  removeImage(q: Ref & { force: boolean }): { untagged: readonly string[]; deleted: string };
  save(q: Ref): BuiltImage;
  load(q: { image: BuiltImage }): void;
  push(q: Ref & { hasCredentials?: boolean }): PushResult;
  /** Copies an image to the runtimes of some nodes; by default, of all that run. */
  loadIntoNodes(q: Ref & { nodes?: readonly string[] }): void;
  /** Returns what a build tool would write outside of a container. Directories end in a slash. */
  planLocalBuild(q: { argv: readonly string[]; cwd: string; project: readonly ProjectFile[] }): {
    writes: readonly string[];
    yields: 'programs' | 'directories' | 'pages';
    sources: readonly ProjectFile[];
  };
  containers(q: object): readonly ContainerRow[];
  container(q: Ref): ContainerRow;
  /** Returns the container's ID. */
  create(q: ContainerOptions): string;
  start(q: Ref): void;
  remove(q: Ref & { force: boolean }): void;
  logs(q: Ref): readonly { stream: 'stdout' | 'stderr'; text: string; at: number }[];
  /** Returns a file or a tree, by paths relative to it: '' and `/name`. Is empty for a missing one. */
  read(q: Ref & { path: string }): FileSet;
  /** Writes a tree of `read`. If `path` is a directory, the root is `name` in it. */
  write(q: Ref & { path: string; name: string; files: FileSet; owner: string }): void;
  /** Creates those missing paths that a base image or an assumed step may have, and returns them. */
  assume(q: Ref & { paths: readonly string[] }): readonly string[];
  /** Stores the image of `FROM scratch`, and returns its ID. */
  emptyImage(q: object): string;
  /** Stores a container's files as an image, without the changes below `discarded`, and returns its ID. */
  commit(q: Ref & { config: ImageConfig; by: string; discarded?: readonly string[] }): string;
}

/** A request to the container engine. `stop` and `session` are answered by the runtime, later. */
export type DockerCall =
  | { readonly call: keyof DockerApi; readonly query: object }
  | (Ref & { readonly call: 'stop'; readonly graceUs: number })
  | (Ref & {
      readonly call: 'session';
      /** Is undefined for an attachment to the main process. */
      readonly command?: readonly string[];
      readonly stdin: boolean;
      readonly tty: boolean;
      /** A `SessionInput`. */
      readonly input: object;
    });

/** Returns the size of an image with its base, in bytes. */
export function imageBytes({ history }: Pick<BuiltImage, 'history'>): number {
  return history.reduce((sum, { bytes }) => sum + bytes, 0);
}
