import type { Dataplane } from './Dataplane.ts';
import type { Trust } from './certificates/verify.ts';
import type { MachineConfig } from './ClusterConfig.ts';
import type { KubeadmStep } from './KubeadmCall.ts';
import type { IPVS_SCHEDULERS } from './ProxyMode.ts';
import type { NodeDescription } from './nodes/NodeDescription.ts';

/** A request to the API by the administrator outside; the body is decoded JSON or text. */
export interface RequestCommand {
  readonly do: 'request';
  readonly method: string;
  /** `/api/v1/namespaces/default/pods`; without query. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string | readonly string[]>>;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  /** The user of a client certificate, or the authenticated client of `kubarium serve`; absent: the administrator. */
  readonly user?: { readonly username: string; readonly groups: readonly string[] };
  /** Replaces the client's timeout of 10 s. */
  readonly timeoutUs?: number;
  /** The request begins no chain. */
  readonly background?: boolean;
}

/**
 * A fault, or its end. Targets: `worker-1` a machine, `cp-1/etcd` a process; for `stop`, `start` and
 * `restart` also `zone=zone-a`, all machines of a zone, `*`, all machines, and `control-plane`, every
 * etcd, API server, scheduler and controller manager.
 */
export type Fault =
  /** Ends a machine or a process: SIGTERM, SIGKILL, or (machines mostly) loss of power. */
  | { readonly kind: 'stop'; readonly target: string; readonly how?: 'term' | 'kill' | 'power' }
  /** Starts a stopped target; does nothing to a running one. */
  | { readonly kind: 'start'; readonly target: string }
  /** Stop and start at once. */
  | { readonly kind: 'restart'; readonly target: string; readonly how?: 'term' | 'kill' | 'power' }
  /** Kills a container's main process. `target` is `namespace/pod`; without `container` the first. */
  | { readonly kind: 'kill-container'; readonly target: string; readonly container?: string }
  /** Cuts a machine off from all others, or from `from` only; `oneWay`: what it sends is lost. */
  | {
      readonly kind: 'partition';
      readonly target: string;
      readonly from?: string;
      readonly oneWay?: boolean;
    }
  /** Makes a machine's Links slow or lossy; absent fields stay as they are. */
  | {
      readonly kind: 'link';
      readonly target: string;
      readonly from?: string;
      readonly latencyMs?: number;
      readonly jitterMs?: number;
      /** 0 … 100 */
      readonly lossPercent?: number;
    }
  /** Sets a machine's available amount of a resource (`40Mi`); omit `available` to reset it. */
  | {
      readonly kind: 'pressure';
      readonly target: string;
      readonly resource: 'memory' | 'ephemeral-storage';
      readonly available?: string;
    }
  /** Restores all Links of a machine. */
  | { readonly kind: 'heal'; readonly target: string };

/** A scheduler of the ipvs mode. */
export type IpvsScheduler = (typeof IPVS_SCHEDULERS)[number];

/** How packets reach the Pods of another node: unchanged, or wrapped in UDP. */
export type PodNetworkBackend = 'routes' | 'vxlan';

/** Where a client program runs: in a Pod (`namespace/name`), on a machine, or outside of the cluster. */
export type TrafficFrom =
  | { readonly at: 'pod' | 'node'; readonly name: string }
  | { readonly at: 'outside' };

/** The folder from which a kubelet reads static Pods. */
export const MANIFEST_FOLDER = '/etc/kubernetes/manifests';

/** A file, directory or link on a machine's disk: the shell's `FileNode`. */
export interface MachineFile {
  readonly kind: 'file' | 'directory' | 'link';
  readonly text: string;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly modifiedAt: number;
}

/** Repeats the request of a `curl` command line until `stopLoad` or the next load. It begins no chain. */
export interface LoadCommand {
  readonly do: 'load';
  readonly command: readonly string[];
  readonly perSecond: number;
  /** The Pod that sends it (`default/client`); without one it comes from outside. */
  readonly pod?: string;
  /** Requests that can be under way at once; by default enough to hold the rate. */
  readonly connections?: number;
  readonly keepAlive?: boolean;
  /** For its first minute, it has ten times the rate and the connections. */
  readonly spike?: boolean;
}

/** An action on a cluster from outside. Recorded with time and sequence as a run's input. */
export type ClusterCommand =
  | RequestCommand
  /** Opens a watch or followed log; its events are sent to the host. */
  | { readonly do: 'open'; readonly request: RequestCommand }
  /** Ends the stream that the command with this ticket opened. */
  | { readonly do: 'cancel'; readonly ticket: number }
  /** An API server continues a call in the chain `root` after a webhook has answered. */
  | {
      readonly do: 'resume';
      readonly server: number;
      readonly call: unknown;
      readonly root: number;
    }
  /** Frees the memory of old versions of objects: in etcd, the watch caches and the trace. */
  | { readonly do: 'compact' }
  | { readonly do: 'fault'; readonly fault: Fault }
  /** Sets the KubeSchedulerConfiguration of every kube-scheduler, in the form of its file. */
  | { readonly do: 'configureScheduler'; readonly configuration: unknown }
  /** Sends traffic by a client program: `curl http://web.default.svc`, `nslookup web`. */
  | {
      readonly do: 'traffic';
      readonly from: TrafficFrom;
      readonly command: readonly string[];
      /** Replaces the options of an HTTP client about certificates. */
      readonly trust?: Trust;
    }
  | LoadCommand
  | { readonly do: 'stopLoad' }
  /** Writes to a machine's disk; null removes the entry. */
  | {
      readonly do: 'writeFile';
      readonly machine: string;
      readonly path: string;
      readonly file: MachineFile | null;
    }
  /** `systemctl daemon-reload`. */
  | { readonly do: 'reloadUnits'; readonly machine: string }
  /** Marks a step of a run of kubeadm. Its writes and requests are commands of their own. */
  | ({ readonly do: 'kubeadm'; readonly machine: string } & KubeadmStep)
  /**
   * Marks the commands that cause a fault of the catalogue: they follow `begin`, or `puzzle` if the
   * cause is to stay hidden, up to `end`. A puzzle may later get `reveal` and `solved`. The commands
   * that repair a fault follow `mend`.
   */
  | {
      readonly do: 'break';
      readonly step: 'begin' | 'puzzle' | 'mend' | 'end' | 'reveal' | 'solved';
      readonly fault: string;
      readonly machine: string;
    }
  /** Adds a worker. Without a config or a description it gets the next free name and the last worker's settings. */
  | { readonly do: 'addWorker'; readonly machine?: MachineConfig; readonly node?: NodeDescription }
  /** Changes a machine's CPUs or memory, and restarts its kubelet if that is running. */
  | ({ readonly do: 'resizeMachine'; readonly machine: string } & Pick<
      NodeDescription,
      'cpu' | 'memory'
    >)
  /** Replaces what an image and tag does: `start=20s exit=1`. An empty description removes it. */
  | { readonly do: 'describeImage'; readonly image: string; readonly description: string }
  /** Switches the Pod network of all nodes at once. */
  | { readonly do: 'podNetwork'; readonly backend: PodNetworkBackend }
  /** Adds or deletes a firewall rule that drops the VXLAN packets that a machine receives. */
  | { readonly do: 'tunnelPort'; readonly machine: string; readonly isBlocked: boolean }
  /** Deletes kube-proxy's iptables rules from a machine's kernel. */
  | { readonly do: 'clearRules'; readonly machine: string }
  /** Deletes the Node object and removes the machine permanently. */
  | { readonly do: 'removeWorker'; readonly machine: string }
  /**
   * Replaces kube-proxy's rules by those of a mode, on one machine or on all. `scheduler` sets the
   * configuration's `ipvs.scheduler`, which is otherwise unchanged. Like a request it has a
   * response, which is a failure if the ConfigMap for all machines cannot be updated. `ebpf` replaces
   * kube-proxy by an agent on all machines, and any other mode brings kube-proxy back.
   */
  | {
      readonly do: 'proxyMode';
      readonly mode: Dataplane;
      readonly machine?: string;
      readonly scheduler?: IpvsScheduler;
    };

/** When a command took effect, exactly: between two steps of the simulation. */
export interface Stamp {
  /** Virtual time, µs. */
  readonly at: number;
  /** Sequence of the newest entry before it. */
  readonly seq: number;
  /** Steps taken before it. */
  readonly step: number;
}

/** A file of the user's whose content a command may carry. */
export interface FileRead {
  readonly name: string;
  /** The command line that read it. Shares leave it out, because it may have a password. */
  readonly by?: string;
}

/** A command as it is recorded. */
export interface RecordedCommand extends Stamp {
  readonly command: ClusterCommand;
  /** The request belongs to the same action of the user as the request before it. */
  readonly continues?: true;
  /** Another revision of the engine recorded it, and this one has not replayed it yet. */
  readonly foreign?: true;
  /** The files behind it, without those that an earlier command has. Is absent if they are unknown. */
  readonly reads?: readonly FileRead[];
}
