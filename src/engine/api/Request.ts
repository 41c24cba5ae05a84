import type { TracedPod } from '../sim/Trace.ts';
import type { Definition } from './apiextensions/customresourcedefinition/fields.ts';
import type { ContainerStatus } from './core/pod/containerFields.ts';
import type { NodeMetrics, PodMetrics } from './metrics/ResourceMetrics.ts';
import type { Access } from './rbac/Access.ts';

/**
 * The authenticated user of a request.
 * Models: staging/src/k8s.io/apiserver/pkg/authentication/user
 */
export interface UserInfo {
  readonly username: string;
  readonly uid?: string;
  readonly groups: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

/** What authorization has refused, and to whom. */
export interface DeniedAccess {
  readonly user: UserInfo;
  readonly access: Access;
}

/** A request to kube-apiserver, the same for the page, the components and HTTP. */
export interface ApiRequest {
  /**
   * The user of the client's certificate or token. When absent, `headers.authorization` decides,
   * and without that the request is anonymous.
   */
  readonly user?: UserInfo;
  readonly method: string;
  /** `/api/v1/namespaces/default/pods/web`; without query. */
  readonly path: string;
  /** Query parameters as written; a list when repeated. */
  readonly query?: Readonly<Record<string, string | readonly string[]>>;
  /** Names are lower case. The values of a repeated `impersonate-…` header are joined by line feeds. */
  readonly headers?: Readonly<Record<string, string>>;
  /**
   * A string is the text as it came over the wire (JSON or YAML by `content-type`); an object is
   * taken as already decoded JSON: it is shared, never changed.
   */
  readonly body?: unknown;
}

/** A response. `headers` contains only non-default headers (Warning, Retry-After …). */
export interface ApiResponse {
  readonly code: number;
  readonly headers?: Readonly<Record<string, string | readonly string[]>>;
  /** Object, Status, or text. Shared and immutable. */
  readonly body: unknown;
  /** Set when the response opens a watch: `WatchEvent`s follow until it is closed. */
  readonly watch?: true;
  /** The reason behind a 403 of authorization. It is not part of the message. */
  readonly denied?: DeniedAccess;
}

/** One change in a watch stream. Models: staging/src/k8s.io/apimachinery/pkg/watch */
export interface WatchEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: unknown;
}

/**
 * Messages between a client part (named `api` in its actor) and an API server actor (part
 * `apiserver`), by handler name:
 * - client → server `apiserver.request` ApiCall, `apiserver.cancel` {id}
 * - server → client `api.response` ApiReply, `api.watch` ApiWatchReply, `api.closed` {id, reason}
 * - no process listens: `api.refused` with the ApiCall
 */
export interface ApiCall {
  /** Unique in the calling actor and incarnation. */
  readonly id: number;
  /** Actor id of the caller, where answers go. */
  readonly client: number;
  readonly request: ApiRequest;
  /** The Pod that has sent the request over the simulated network. `client` is then the server itself. */
  readonly pod?: CallingPod;
  /** The definition for the path of a custom resource; set by the server. */
  readonly definition?: Definition;
  /** Is present when the call is repeated after a webhook has answered. */
  readonly admission?: AdmissionProgress;
}

/** A Pod as the sender of a request. */
export type CallingPod = TracedPod;

/** The admission webhooks' responses to a call so far. */
interface AdmissionProgress {
  readonly answers: Readonly<Record<string, unknown>>;
  /** The calls that were last sent together, with the keys of their answers. */
  readonly round?: { readonly id: number; readonly keys: readonly string[] };
  /** When the server gives the request up. Webhooks on loopback take real time, and do not set it. */
  readonly until?: number;
  /** The generated name and uid that a validating webhook has seen. The new object keeps them. */
  readonly identity?: { readonly name: string; readonly uid: string };
}

/**
 * The body of `pods/exec` and `pods/attach` for a session. The first request is answered at once;
 * a later one when there is output, or the process has begun to wait for input or has ended.
 */
export interface SessionInput {
  /** Is absent in the first request, which opens the session. */
  readonly session?: string | number;
  readonly stdin?: string;
  readonly eof?: boolean;
  readonly interrupt?: boolean;
  readonly close?: boolean;
  /** The first answer, and one for output, may wait a second for the process to finish. */
  readonly wait?: boolean;
  /** An attachment begins with the container's log, also when the container has ended. */
  readonly replay?: boolean;
}

/** The answer to a `SessionInput`: the output since the last one. */
export interface SessionOutput {
  readonly session: string;
  readonly stdout: string;
  readonly stderr: string;
  /** The same output in the order of writing. */
  readonly chunks: readonly (readonly [stream: 'stdout' | 'stderr', text: string])[];
  readonly waitsForInput: boolean;
  /** Is set in the last answer. */
  readonly exitCode?: number;
}

/** One HTTP request to a port of a Pod; without `ip` and `port` the body of `pods/portforward`. */
export interface PodRequest {
  readonly ip: string;
  readonly port: number;
  readonly method: string;
  /** With the query. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly tls?: boolean;
  readonly serverName?: string;
}

/** The answer to an `ApiCall`. */
export interface ApiReply {
  readonly id: number;
  readonly response: ApiResponse;
}

/** One event of an open watch. */
export interface ApiWatchReply {
  readonly id: number;
  readonly event: WatchEvent;
  /** Cause stored with the object's last write, so that effects name it (see `Simulation.because`). */
  readonly cause: number;
  readonly root: number;
}

/**
 * A request from an API server to a kubelet's `server.logs` or `server.exec`.
 * `kubeletClient.response` receives the KubeletReply. When no kubelet listens,
 * `kubeletClient.refused` receives the KubeletCall.
 */
export interface KubeletCall {
  readonly id: number;
  /** Actor id of the API server. */
  readonly client: number;
  /** The Pod's uid. */
  readonly uid: string;
  readonly container: string;
  /** `previous`, `tailLines`, `sinceSeconds`, `sinceTime`, `timestamps`, `limitBytes`. */
  readonly query: NonNullable<ApiRequest['query']>;
  /** The container's status as the API server has it. */
  readonly status?: ContainerStatus;
  /** The command to run, for `server.exec`. */
  readonly command?: readonly string[];
  /** For `server.exec` and `server.attach`. */
  readonly input?: SessionInput;
  /** For `server.forward`. */
  readonly http?: PodRequest;
  /** For `server.stats`: `metrics/resource` or `stats/summary`. */
  readonly path?: string;
}

/**
 * The result of a command in a container: the streams, and the Status that ends them. In Kubernetes
 * they are channels of one WebSocket; here they arrive together at the end.
 */
export interface ExecResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** A request of a metrics API that an API server forwards to `containerd.metrics`. */
export interface MetricsCall {
  readonly call: ApiCall;
  /** Actor id of the API server. */
  readonly server: number;
  /** The Pod of metrics-server. */
  readonly podUid: string;
  readonly resource: string;
  readonly namespace: string;
}

/** The answer to a `MetricsCall`. `items` is absent when no metrics-server runs in the Pod. */
export interface MetricsReply {
  readonly call: ApiCall;
  readonly items?: readonly (NodeMetrics | PodMetrics)[];
}

/** A kubelet's answer. */
export interface KubeletReply {
  readonly id: number;
  readonly response: ApiResponse;
}
