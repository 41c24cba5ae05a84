import type { Container } from '../api/core/pod/containerFields.ts';
import type { SessionInput, SessionOutput } from '../api/Request.ts';
import type { Annotations } from './fakes.ts';
import type { ContainerResources, PodCgroup } from './RuntimePod.ts';
import type { User } from '../shell/FileSystem.ts';
import type { ContainerMount, ProjectedFiles } from './files/ContainerMount.ts';
import type { BuiltImage } from '../api/DockerCall.ts';
import type { PortMapping } from '../network/cni/portmap.ts';
import type { Continuation } from '../sim/Steps.ts';
import type { ImageDescription } from '../api/core/pod/imageDescription.ts';
import type { FailureReason } from '../sim/FailureReason.ts';

/** The spec from which a container is created. */
export interface NewContainer {
  readonly podUid: string;
  readonly name: string;
  readonly attempt: number;
  readonly image: string;
  /** The image that `docker` has built; `image` is then its base. */
  readonly built?: {
    readonly name: string;
    /** `sha256:…`. */
    readonly digest?: string;
    readonly files: BuiltImage['files'];
    readonly stopSignal?: string;
    readonly exposed?: BuiltImage['config']['exposed'];
  };
  /** It runs a step of `docker build`, where what cannot run is assumed to succeed. */
  readonly isBuildStep?: true;
  /** The words that described its image when it was created; see `descriptionOf`. */
  readonly description?: string;
  /** The name of the container whose PID namespace it joins; '' for the Pod's. */
  readonly pidsOf?: string;
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** `/etc/hosts` and `/etc/resolv.conf`. */
  readonly files: Readonly<Record<string, string>>;
  readonly mounts?: readonly ContainerMount[];
  /** The volumes of its image that no mount replaces. They end with it, so their files are in its layer. */
  readonly declaredVolumes?: readonly string[];
  /** Is undefined for root. */
  readonly user?: User;
  readonly workingDir?: string;
  /** The Pod gives `workingDir` as a relative path. */
  readonly relativeWorkingDir?: true;
  readonly readOnlyRoot?: boolean;
  /** It is expected to exit: an init container, a container of a Job, or own code that is not restarted. */
  readonly isTask?: boolean;
  /** Is set by the runtime when it has reported that a probe's success is assumed. */
  readonly hasAssumedProbe?: true;
  /** The TCP ports that its spec and probes declare. They open nothing. */
  readonly ports: readonly number[];
  /** Standard input stays open, so reading it blocks. */
  readonly input?: true;
  /** Its standard input ends with the first attachment. */
  readonly inputOnce?: true;
  readonly tty?: true;
  readonly security?: Container['securityContext'];
  /** The Pod's kernel parameters. */
  readonly sysctls?: readonly { readonly name?: string; readonly value?: string }[];
  readonly terminationMessagePath: string;
  readonly logAsMessage: boolean;
  readonly annotations: Annotations;
  readonly resources?: ContainerResources;
  /** The Pod's labels. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Its Pod is Guaranteed or node-critical, so the kernel's OOM killer chooses it last. */
  readonly oomProtected?: true;
  /** Is set in a Burstable Pod. */
  readonly oomScoreAdj?: number;
  /** Limits for all containers of the Pod together. */
  readonly podLimits?: Readonly<Record<string, string>>;
}

/** The call that creates a Pod's sandbox. */
export interface SandboxCall {
  readonly call: 'runPodSandbox';
  readonly podUid: string;
  readonly key: string;
  readonly attempt: number;
  readonly hostNetwork: boolean;
  readonly ports?: readonly PortMapping[] | undefined;
  readonly annotations: Annotations;
  /** The handler of the Pod's RuntimeClass. */
  readonly handler?: string;
  readonly cgroup?: PodCgroup | undefined;
  readonly sysctls?: NewContainer['sysctls'];
}

/**
 * A call of the kubelet over CRI, sent as `containerd.cri` {request, client, then, data}; the
 * response is sent to the client's handler `then` as a `CriAnswer`.
 * Models: k8s.io/cri-api/pkg/apis/runtime/v1
 */
export type CriCall =
  | SandboxCall
  | { readonly call: 'updateRuntimeConfig'; readonly podCIDR: string }
  | { readonly call: 'stopPodSandbox'; readonly podUid: string }
  | { readonly call: 'removePod'; readonly podUid: string }
  | {
      readonly call: 'pullImage';
      /** A pull secret of the Pod matches the registry. */
      readonly hasCredentials?: boolean;
      readonly tag?: ImageDescription['tag'];
      readonly image: string;
      readonly podUid: string;
      readonly annotations: Annotations;
    }
  | { readonly call: 'createContainer'; readonly container: NewContainer }
  | { readonly call: 'startContainer'; readonly id: string }
  | {
      readonly call: 'stopContainer';
      readonly id: string;
      readonly graceUs: number;
      /** Why the kubelet stops it. The real call has no such field. */
      readonly failure?: FailureReason;
    }
  | { readonly call: 'removeContainer'; readonly id: string }
  | {
      readonly call: 'exec';
      readonly id: string;
      readonly command: readonly string[];
      /** µs; 0 for none. */
      readonly timeoutUs: number;
      /** Is undefined for a probe or a hook. */
      readonly client?: ExecClient;
    }
  | {
      readonly call: 'connect';
      readonly id: string;
      /** Replaces the Pod's address. */
      readonly host?: string;
      readonly port: number;
      /** Path of an HTTP request. Is undefined for a plain connection. */
      readonly path?: string;
      readonly headers?: Readonly<Record<string, string>>;
      /** Whether a probe uses HTTPS. A hook tries both. */
      readonly tls?: boolean;
      /** The service whose health is requested by gRPC; '' for the whole server. */
      readonly grpcService?: string;
      readonly timeoutUs: number;
    }
  | {
      readonly call: 'updatePodResources';
      readonly podUid: string;
      readonly cgroup: PodCgroup;
      readonly podLimits: NewContainer['podLimits'];
    }
  | {
      readonly call: 'updateResources';
      readonly id: string;
      readonly resources: ContainerResources;
    };

/** A CRI call with the address for its response. */
export interface CriAsked {
  readonly request: CriCall;
  readonly client: number;
  readonly then: CriStep;
  readonly data: unknown;
}

/** An image pull in progress. Times are in µs. */
export interface RunningPull {
  readonly image: string;
  readonly from: number;
  readonly until: number;
  /** Is 0 when the registry does not have the image. */
  readonly bytes: number;
}

/** Why a pull has failed. The texts of the errors do not always tell. */
export type PullCause = 'missing' | 'secret' | 'unreachable';

/** The response to a `CriCall`. */
export interface CriAnswer<D = unknown> {
  readonly data: D;
  /** Text of the error, without gRPC's code. */
  readonly error?: string;
  /** gRPC's code: `Unknown`, `NotFound`, `DeadlineExceeded`. */
  readonly errorCode?: string;
  readonly pullCause?: PullCause;
  /** The full names under which a pull that needed credentials has stored its image. */
  readonly privateNames?: readonly string[];
  readonly id?: string;
  /** Is set for `exec`. */
  readonly exitCode?: number;
  readonly output?: string;
  /** Is set for `exec` with a client. */
  readonly streams?: SessionOutput;
  /** Is set for `connect`: the HTTP status, or 0 for a plain connection. */
  readonly status?: number;
  /** Is set for `connect` with a status of 300 to 399. */
  readonly redirect?: { readonly location: string; readonly body: string };
  /** Is set for `connect` with `grpcService`. */
  readonly health?: GrpcHealth;
}

/** The name of a step that takes a `CriAnswer`. */
export type CriStep = Continuation<CriAnswer<never>>;

/** The result of `grpc.health.v1.Health/Check`: a status, or the error for an unknown service. */
export type GrpcHealth = 'SERVING' | 'NOT_SERVING' | 'NotFound';

/** `containerd.project`: the kubelet rewrites the files of a volume in a container. */
export interface Projection {
  readonly id: string;
  readonly volume: string;
  readonly files: ProjectedFiles;
}

/** `kubelet.notModelled`: a container has used a feature that the simulation lacks. */
export interface MissingFeature {
  readonly podUid: string;
  readonly name: string;
  readonly feature: string;
}

/** The request of a client for `pods/exec` or `pods/attach`. */
interface ExecClient {
  readonly podUid: string;
  readonly attach: boolean;
  readonly stdin: boolean;
  readonly tty: boolean;
  /** Is undefined for a command without a session, which is answered at its end. */
  readonly input?: SessionInput | undefined;
}

/** The call that runs a command in a container. */
export type ExecCall = Extract<CriCall, { call: 'exec' }>;
