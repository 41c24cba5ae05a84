import type { ApiRequest, ApiResponse } from '../../api/Request.ts';
import type { DatagramRequest, DialRequest, HttpRequest } from '../../network/client/NetRequest.ts';
import type { Finding } from '../../network/client/NetTask.ts';
import type { Received } from '../../network/client/tools/NetAccess.ts';
import type { HttpRequestLine, HttpResponse } from '../../network/sockets/PodServers.ts';
import type { FileSystem } from '../../shell/FileSystem.ts';
import type { ObjectLookup } from '../calls/ObjectLookup.ts';
import type { Image, Socket } from '../images/Image.ts';
import type { GrpcHealth, NewContainer } from '../Cri.ts';
import type { Drain, SignalHandling } from '../stop/StopHandler.ts';
import type { FailureReason } from '../../sim/FailureReason.ts';
import type { Login, LoginRejection } from './Login.ts';

/** A running program of an image. Plain immutable data. */
export interface Server<Config = unknown> {
  /** Its process; 0 when it has detached itself and runs until the container ends. */
  readonly pid: number;
  /** The name of its `Model`. */
  readonly model: string;
  /** Its TCP ports. */
  readonly sockets: readonly Socket[];
  readonly udpPorts?: readonly number[];
  /** Nothing says where it listens, so it is assumed to listen on the port that is called. */
  readonly anyPort?: true;
  /** Numbers in the settings that it does not read. It is assumed to listen on one that is called. */
  readonly assumedPorts?: readonly number[];
  readonly startedAt: number;
  /** Is undefined while it listens. A server that has exited is removed. See `Programs.setPhase`. */
  readonly phase?: 'starting' | 'draining';
  /** What it logs when a described start ends. */
  readonly readyLog?: Written;
  /** The end of that start. */
  readonly readyAt?: number;
  /** Nothing says how the real program stops. */
  readonly isStopAssumed?: true;
  /** How it treats connections while it drains. */
  readonly drain?: Drain;
  /** The key on a `Disk` of the data directory that it has locked. */
  readonly lock?: string;
  /** Its settings and data. */
  readonly config?: Config;
  /** The addresses of the names that it resolved at its start. */
  readonly addresses?: Readonly<Record<string, string>>;
}

/** The container in which a program runs. */
export interface ProgramHost {
  readonly spec: NewContainer;
  /** `namespace/name` */
  readonly podKey: string;
  /** Returns the cluster's objects. Only stand-ins read them. */
  readonly objects: (() => ObjectLookup) | undefined;
  readonly image: Image;
  readonly fs: FileSystem;
  readonly now: number;
  readonly hostname: string;
  readonly ip: string;
  readonly servers: readonly Server[];
  /** Returns whether a process in the same network namespace listens on a port. */
  readonly isInUse: (port: number, scope?: Socket | 'udp') => boolean;
  /** Returns whether a directory is still as the image has it. */
  readonly isPristine: (directory: string) => boolean;
  /** Returns whether no Service can be reached from its node. */
  readonly lacksServices: () => boolean;
  /** Returns the `podKey` of the server that has a `lock`, on this node or on any. */
  readonly lockHolder: (lock: string, onAnyNode?: boolean) => string | undefined;
  /** Asks the database at a Pod's address about a login, once a connection has reached it. */
  readonly logIn: (ip: string, port: number, login: Login) => LoginRejection | undefined;
}

/** A command line with its environment. */
export interface Command {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  /** The container's main process has started it, or a probe or hook. Is undefined for a user. */
  readonly by?: 'main' | 'kubelet' | undefined;
  /** The image's entry point script has started it. */
  readonly viaEntryPoint?: true;
}

/** What a program writes. */
export interface Written {
  readonly stdout?: string;
  readonly stderr?: string;
  /** A feature for the Pod's NotModelled event. */
  readonly notModelled?: string;
  /** Why it has rejected a login. */
  readonly rejection?: FailureReason | undefined;
}

/** The start of a program, as its process sees it. */
export interface Launch extends Written, SignalHandling {
  /** Is undefined when it runs until a signal ends it. */
  readonly exit?: number;
  /** Why it exits. */
  readonly failure?: FailureReason;
  /** The exit comes so much later. */
  readonly afterUs?: number;
  /** Before it exits, it tries again every second for so long. */
  readonly retriesUs?: number;
  /** The process continues as this command. */
  readonly exec?: readonly string[];
}

/** The start of a program, with its effects on the container's servers. */
export interface Start extends Launch {
  /** With `exit` and without `afterUs`, the server has detached itself. */
  readonly server?: Pick<
    Server,
    | 'model'
    | 'sockets'
    | 'udpPorts'
    | 'anyPort'
    | 'isStopAssumed'
    | 'assumedPorts'
    | 'config'
    | 'lock'
  >;
  /** A running server that `server` replaces. Without `server` it is stopped. */
  readonly replaces?: Server;
  /** The signal that stops `replaces` gracefully. Without one it gets SIGTERM. */
  readonly signal?: string;
  /** Names that the server resolves at once, each with the error that ends it. */
  readonly resolves?: Readonly<Record<string, string>>;
  /** A request with the Pod's ServiceAccount; the model's `onApiResponse` gets the result. */
  readonly apiRequest?: ApiRequest;
}

/** A request that a server sends in order to answer one. */
export interface Upstream extends HttpRequestLine {
  readonly host: string;
  readonly port: number;
}

/** The result of a command that a server has run. */
export interface CommandResult {
  readonly output: string;
  readonly exitCode: number;
}

/** A request to a server, or a datagram with its text as `body`. */
export interface ServerRequest extends HttpRequestLine {
  /** The client's address. */
  readonly from: string;
  readonly fromPort?: number;
  /** The address at which it has arrived. */
  readonly to?: string;
  readonly port: number;
  /** The client keeps the connection. */
  readonly keep?: boolean;
  /** The results of each `Reply.dial` so far: the same request is handled again with them. */
  readonly dialled?: readonly Finding[];
  /** The result of `Reply.run`, likewise. */
  readonly ran?: CommandResult;
  /** The result of `Reply.upstream`: the same request is handled again with it. */
  readonly upstream?: HttpResponse | 'timeout' | 'unresolved' | 'failed';
}

/** A server's reaction to a request. It has one of `response`, `upstream`, `dial` and `run`. */
export interface Reply extends Written {
  readonly response?: HttpResponse;
  readonly upstream?: Upstream;
  /** A request with its own time limit, whose whole result the server needs. A connection is closed at once. */
  readonly dial?: HttpRequest | DatagramRequest | DialRequest;
  /** A command that the server runs in its container. */
  readonly run?: readonly string[];
  readonly delayUs?: number;
  /** Replaces the server's `config`. */
  readonly config?: unknown;
  /** The container exits with this code, after `delayUs`. */
  readonly exit?: number;
  /** What the server's process reads from the socket. */
  readonly received?: Received;
  /** A file that it has missed, or a directory in which it has. */
  readonly missing?: string;
  /** The same request gets the same reply until a file or the server changes. */
  readonly cacheable?: boolean;
}

/** The behaviour of a program. */
export interface Model<Config = unknown> {
  /** Its configuration decides which sockets use TLS, so a probe with the other scheme fails. */
  readonly knowsTls?: true;
  /** The settings of a server that has no `config`. */
  readonly usualConfig?: Config;
  start(command: Command, host: ProgramHost): Start;
  respond?(request: ServerRequest, server: Server<Config>, host: ProgramHost): Reply;
  /** Returns the PEM of the certificate that it presents on a port with TLS. */
  certificate?(
    server: Server<Config>,
    port: number,
    serverName: string | undefined,
    host: ProgramHost,
  ): string | undefined;
  /** Returns whether it sends to a client that has only connected. Other servers are not asked then. */
  speaksFirst?(server: Server<Config>): boolean;
  /** Is called when a client closes a connection that it has kept. */
  onClose?(request: ServerRequest, server: Server<Config>): Reply;
  /** Takes a datagram at one of its `udpPorts`, and may answer. Returns undefined when its socket does not match. */
  answerDatagram?(
    request: ServerRequest,
    server: Server<Config>,
    host: ProgramHost,
  ): Reply | undefined;
  /** Answers a gRPC probe. Is undefined, or returns undefined, where the port does not speak gRPC. */
  grpcHealth?(
    check: { readonly port: number; readonly service: string },
    server: Server<Config>,
    host: ProgramHost,
  ): GrpcHealth | undefined;
  /** Returns why it is certain to reject a login from another Pod. It changes nothing. */
  judgeLogin?(login: Login, server: Server<Config>, host: ProgramHost): LoginRejection | undefined;
  /** Returns the accounts that its variables describe, which its data may not have. */
  statedLogins?(host: ProgramHost): readonly Login[];
  /** Is called before the container gets its stop signal. */
  onStop?(server: Server<Config>, host: ProgramHost): Pick<Reply, 'config' | 'stderr'> | undefined;
  /** Returns a further `apiRequest`, or the container's `exit`. */
  onApiResponse?(response: ApiResponse, request: ApiRequest): Start;
}
