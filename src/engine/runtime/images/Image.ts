/** A TCP port on which a program listens. */
export interface Socket {
  readonly port: number;
  /** Is undefined for plain HTTP. `tcp` is any other protocol. */
  readonly protocol?: 'tcp' | 'tls';
  /** Is bound to 127.0.0.1: only the Pod itself reaches it. */
  readonly loopback?: boolean;
  /** The IPv4 address that a setting names, until `bind` has checked it. */
  readonly address?: string;
  /** Is bound to the Pod's address, so that 127.0.0.1 does not reach it. */
  readonly ownAddress?: boolean;
  /** Is not known to be open; see `Server.anyPort`. */
  readonly isAssumed?: true;
  /** The source or the settings of a built image plainly state it. */
  readonly isStated?: true;
}

/** The facts of an image. */
export interface Image {
  /** Full name without tag: `docker.io/library/nginx`. */
  readonly repository: string;
  readonly sizeBytes: number;
  readonly pullUs: number;
  /** `scratch` has no shell and no tools. `unknown` marks a stand-in, which has all of them. */
  readonly base: 'busybox' | 'alpine' | 'debian' | 'ubuntu' | 'rhel' | 'scratch' | 'unknown';
  /** Programs beyond the standard tools, the entry point and the command. */
  readonly tools: readonly string[];
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  /** Name of the program that entry point and command run in the end. */
  readonly main: string;
  /** Name of the model of `main`, where it differs from the program's name. */
  readonly model?: string;
  /**
   * Ports of `main`; `declared` when only its configuration defines them. Is undefined for a
   * program that exits by itself.
   */
  readonly sockets?: readonly Socket[] | 'declared';
  /** Is undefined for root. `name` is set when the image specifies its user by name. */
  readonly user?: { readonly uid: number; readonly gid?: number; readonly name?: string };
  /** The variables that the image sets. */
  readonly env?: Readonly<Record<string, string>>;
  readonly workingDir?: string;
  /** The paths of its Dockerfile's `VOLUME`. Only those of databases are listed. */
  readonly volumes?: readonly string[];
  /** Variables of which `main` needs one. */
  readonly needs?: readonly string[];
  /** It cannot work without the backends that its configuration names. */
  readonly callsHosts?: true;
  /** Tags and ranges of versions; see `hasTag`. */
  readonly tags: readonly string[];
}

/** Returns whether two sockets share a port and an address. */
export function overlaps(a: Socket, b: Socket): boolean {
  return a.port === b.port && !(a.loopback && b.ownAddress) && !(a.ownAddress && b.loopback);
}

/** Returns the target of a client that connects to 127.0.0.1 or to the Pod's address. */
export function targetSocket(port: number, isLoopback: boolean): Socket {
  return isLoopback ? { port, loopback: true } : { port, ownAddress: true };
}
