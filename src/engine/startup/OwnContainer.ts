import type { Actor } from '../sim/Actor.ts';
import type { FailureCause } from './ProgramFailure.ts';

/** The container in which a program of the cluster runs: of a static Pod or of an add-on. */
export interface OwnContainer {
  /** The address of its Pod; '' on the host network. */
  readonly ip: string;
  readonly image: string;
  /** The command with its arguments. */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The ServiceAccount whose token it mounts. */
  readonly token?: { readonly namespace: string; readonly account: string } | undefined;
  /** Returns the text of a file through its mounts; undefined when there is no such file. */
  read(path: string): string | undefined;
  /** Returns the path on the machine that a path shows through a `hostPath` volume. */
  hostPath(path: string): string | undefined;
  /** Writes a line to its log. */
  log(line: string): void;
  /** Reports a real setting that has no effect here, in the log and as an Event of its Pod. */
  notModelled(feature: string): void;
  /** Logs the cause's line and records it as the reason why the running program cannot work. */
  cripple(cause: FailureCause): void;
  /** Records a cause whose line another program logs. Only the control plane's containers do. */
  record?(cause: FailureCause): void;
  /** Withdraws the record of `cripple`. */
  recover(): void;
  /** Logs the cause's line and ends the container after the present step. The kubelet restarts it. */
  exit(cause: FailureCause, code: number): void;
}

/** A request of a probe. `host` is an address. */
export interface ProbeTarget {
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

/** An address and port of a machine; the address 0.0.0.0 matches all. */
export interface ServingSocket {
  readonly host: string;
  readonly port: number;
  /** It serves HTTP without TLS. */
  readonly isPlain?: boolean;
}

/** A process of the cluster that takes its configuration from its container. */
export interface ContainedProgram {
  /**
   * Reads flags and files into the state, just before the process starts. Throws `ProgramExit`. A
   * control plane boots without this call, so the initial state holds kubeadm's settings.
   */
  configure(container: OwnContainer): void;
  /** Is called when a file of the machine has changed while the process runs. */
  reload?(container: OwnContainer, hostPath: string): void;
  /** Where it serves HTTPS. */
  readonly socket?: ServingSocket;
  /** The PEM that it serves there, if that is modelled. */
  readonly certificate?: string | undefined;
  /** Returns the HTTP status for a probe, or undefined when nothing listens there. Without it probes pass. */
  probe?(target: ProbeTarget): number | undefined;
}

/** A port of an add-on's server. `tcp` is any protocol but HTTP. */
export interface AddonSocket {
  readonly port: number;
  readonly protocol?: 'tcp';
  readonly loopback?: boolean;
}

/** The container of an add-on. */
export interface AddonContainer extends OwnContainer {
  readonly podUid: string;
  /** Replaces the ports on which its server listens. */
  listen(sockets: readonly AddonSocket[]): void;
}

/** The process of an add-on. It serves all containers of its program on its machine. */
export interface AddonProgram extends ContainedProgram {
  configure(container: AddonContainer): void;
  /** Is called when a container runs, after the start of the process. */
  onContainerStart?(container: AddonContainer): void;
  /** Is called when a container has ended and another one keeps the process running. */
  onContainerEnd?(): void;
  /** Is called when a file in a volume of a running container has changed. */
  onFilesChanged?(container: AddonContainer): void;
  /** Returns the text that its server has at a path, other than those of probes. */
  page?(path: string): string | undefined;
}

/** The process that keeps the containers of a machine. */
export interface ContainerKeeper {
  containerOf(program: string): OwnContainer | undefined;
  /** Returns the process of a program on its machine. Some are constructed at their first use. */
  processOf(program: string): Actor | undefined;
}

/** Returns a process as a program that reads its container, if it is one. */
export function asContained(process: Actor | undefined): ContainedProgram | undefined {
  return process && 'configure' in process ? (process as Actor & ContainedProgram) : undefined;
}

/** Returns the container of a running process. A cluster without add-ons has no containers for them. */
export function ownContainer({ sim, machine, program }: Actor): OwnContainer | undefined {
  const keeper = sim.find(`${machine}/containerd`) as (Actor & ContainerKeeper) | undefined;
  return keeper?.containerOf(program);
}

/** Returns the value of `--name=value` for a program without a table of flags; `true` for `--name` alone. */
export function flagIn({ argv }: OwnContainer, name: string): string | undefined {
  const word = argv.findLast((w) => `${w}=`.startsWith(`--${name}=`));
  return word && (word.split('=')[1] ?? 'true');
}
