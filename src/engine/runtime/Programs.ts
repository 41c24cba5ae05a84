import type { ApiRequest } from '../api/Request.ts';
import type { Answer } from '../client/ApiClient.ts';
import type { Finished } from '../network/client/NetClients.ts';
import type { Listening } from '../network/client/tools/NetAccess.ts';
import { baseName } from '../shell/paths.ts';
import { API_SERVICE_TIMEOUT, lacksServices } from '../network/kernel/lacksServices.ts';
import type { Actor } from '../sim/Actor.ts';
import { MS } from '../sim/time.ts';
import { hasProgram, startProgram } from './programs/startProgram.ts';
import { standInNote } from './programs/standIn.ts';
import { modelNamed } from './programs/models.ts';
import type { Image, Socket } from './images/Image.ts';
import { imageOf } from './images/imageOf.ts';
import { SYSTEM_CATALOGUE } from './images/systemImages.ts';
import type { Command, Launch, ProgramHost, Server, Start } from './programs/Program.ts';
import { argvOf } from './argvOf.ts';
import { isAssumedOpen } from './assumedPort.ts';
import { beginRequest } from './beginRequest.ts';
import type { NewContainer } from './Cri.ts';
import { descriptionOf } from './descriptionOf.ts';
import { beginStart } from './slowStart.ts';
import { fakeOf } from './fakes.ts';
import type { RuntimePod } from './RuntimePod.ts';
import type { RuntimeView } from './RuntimeView.ts';
import { overlaps } from './images/Image.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import { kernelName } from '../network/kernel/kernelName.ts';
import type { Drain } from './stop/StopHandler.ts';
import { ASSUMED_STOP_NOTE, withReactions } from './stop/withReactions.ts';
import { lockHolder } from './lockHolder.ts';
import type { Login } from './programs/Login.ts';

/** A process of a container; the main process has pid 1. */
interface ProcessRef {
  readonly container: string;
  readonly pid: number;
}

/** The server that listens on a port. */
export interface Bound {
  readonly container: string;
  readonly server: Server;
  readonly socket: Socket;
}

/** A program's request to the API. The kubelet sends it as the Pod's ServiceAccount. */
export interface PodRequest {
  readonly container: string;
  readonly podUid: string;
  readonly request: ApiRequest;
}

export interface Resolving {
  readonly container: string;
  readonly model: string;
  readonly name: string;
  readonly error: string;
}

/** The part of a `ProgramHost` that lasts as long as its container's spec. */
interface Access extends Pick<ProgramHost, 'image' | 'fs' | 'hostname' | 'isInUse' | 'isPristine'> {
  readonly container: string;
}

const NONE: readonly Server[] = [];
const PHASE_VERBS = { starting: 'Starting', listening: 'Listening', draining: 'Draining' };
const LOOKUP = { kind: 'lookup', tool: 'nslookup', types: ['A'], server: '', port: 53 } as const;

const isOnHost = (pod: RuntimePod): boolean => pod.sandboxes[0]?.ip === '';

/** Returns whether an image is one of those with which a cluster boots. */
export function isSystemImage({ repository }: Image): boolean {
  return SYSTEM_CATALOGUE.has(repository);
}

function startSystemProgram({ main, sockets }: Image): Start {
  return {
    onTerm: { us: 50 * MS, code: 0 },
    server: { model: main, sockets: sockets as readonly Socket[] },
  };
}

/** Starts the programs that images bring, and keeps the table of the ports that they bind. */
export class Programs {
  /** Is set by the machine. */
  objects: ProgramHost['objects'];
  readonly #actor: Actor;
  readonly #runtime: RuntimeView;
  /** Derived, because each request needs its server's host. */
  readonly #accesses = new WeakMap<NewContainer, Access>();
  readonly #logIn: ProgramHost['logIn'] = (ip, port, login) => {
    const { sim, machine } = this.#actor;
    const node = (sim.find(kernelName(machine)) as KernelActor).fabric.byPodIP(ip);
    const runtime = sim.find(`${node?.name}/containerd`)?.parts.get('containerd') as
      | { readonly programs: Programs }
      | undefined;
    return runtime?.programs.databaseIn(node!.cni.ownerOf(ip) ?? '', port)?.judge(login);
  };
  readonly #lockHolder: ProgramHost['lockHolder'] = (lock, onAnyNode) =>
    lockHolder(onAnyNode ? this.#actor.sim.actors : [this.#actor], lock);
  readonly #lacksServices = (): boolean => lacksServices(this.#actor);

  constructor(actor: Actor, runtime: RuntimeView) {
    this.#actor = actor;
    this.#runtime = runtime;
  }

  /** Returns whether a word names a program of a container's image, other than the shell's tools. */
  has(container: string, word: string): boolean {
    const host = this.hostOf(container);
    if (isSystemImage(host.image)) return baseName(word) === host.image.main;
    return hasProgram(word, host);
  }

  /** Starts a program. In an image outside of the catalogue this may be any name. */
  launch(call: ProcessRef & Command): Launch {
    const { container } = call;
    const host = this.hostOf(container);
    const { server, replaces, signal, resolves, apiRequest, ...launch } = isSystemImage(host.image)
      ? startSystemProgram(host.image)
      : withReactions(startProgram(call, host), call, host);
    if (call.by === 'main' && (server?.lock || launch.failure?.is === 'dataLocked'))
      this.#runtime.processes.reasons.tryLock(container, launch.failure);
    if (replaces && server) {
      const { pid, startedAt, phase, drain } = replaces;
      const kept = { pid, startedAt, ...(phase && { phase }), ...(drain && { drain }) };
      this.replace(container, replaces, { ...server, ...kept });
    } else if (replaces) {
      this.#stop(container, replaces, signal);
    } else if (server) {
      const isDetached = launch.exit !== undefined && launch.afterUs === undefined;
      this.#add(container, isDetached ? 0 : call.pid, server);
    }
    for (const [name, error] of Object.entries(resolves ?? {})) {
      const request = { ...LOOKUP, name, line: '', short: true, search: true };
      const data: Resolving = { container, model: server!.model, name, error };
      beginRequest(this.#actor, host, request, { what: 'containerd.resolved', data });
    }
    if (apiRequest) this.#callApi(container, apiRequest);
    const start = server && !replaces && call.by === 'main' && descriptionOf(host.spec).start;
    return start ? beginStart(this.#runtime, container, start, launch) : launch;
  }

  /** Opens a port for `nc -l`. Returns false when the port is in use. */
  listen({ container, pid }: ProcessRef, config: Listening): boolean {
    const { port, udp, loopback } = config;
    if (this.hostOf(container).isInUse(port, udp ? 'udp' : undefined)) return false;
    const ports = udp ? { sockets: [], udpPorts: [port] } : { sockets: [{ port, loopback }] };
    this.#add(container, pid, { model: 'nc', ...ports, config });
    return true;
  }

  /** Opens the server of a process, or replaces it. Returns false when its port is in use. */
  serve({ container, pid }: ProcessRef, server: NonNullable<Start['server']>): boolean {
    const old = this.serversOf(container).find((s) => s.pid === pid);
    if (old) this.replace(container, old, { ...old, ...server });
    else if (server.sockets.some((s) => this.hostOf(container).isInUse(s.port))) return false;
    else this.#add(container, pid, server);
    return true;
  }

  /** Closes the ports of a process that has ended; without a pid, those of the whole container. */
  release(container: string, pid?: number): void {
    if (pid === undefined) this.#runtime.state.servers.delete(container);
    for (const server of this.serversOf(container)) {
      if (server.pid === pid) this.replace(container, server, undefined);
    }
  }

  /** Closes the connections of a process that has released its ports; without a pid, of a container. */
  disconnect(container: string, pid?: number): void {
    const { sim, machine } = this.#actor;
    const kernel = sim.find(`${machine}/kernel`) as KernelActor | undefined;
    const { podUid } = this.#runtime.container(container)!;
    const cut = kernel?.sockets.closeEnded(podUid, container, pid);
    if (!cut) return;
    this.note(container, 'RequestsCut', cut);
    sim.trace.onReason?.({ is: 'requestsCut', pod: podUid, run: container, count: cut });
  }

  /** Reports a stand-in, and opens the ports of a container whose process an annotation scripts. */
  onContainerStart(container: string, spec: NewContainer): void {
    const { annotations, name, attempt, env } = spec;
    if (imageOf(spec.image).base === 'unknown') {
      const host = this.hostOf(container);
      const stop = host.servers.some((s) => s.isStopAssumed) ? ASSUMED_STOP_NOTE : '';
      this.#runtime.write(container, { notModelled: standInNote(host) + stop });
    }
    for (const { image } of spec.mounts ?? []) {
      if (!image || image.files) continue;
      const notModelled = `the content of ${image.from}; its volume has only a few typical files`;
      this.#runtime.write(container, { notModelled });
    }
    if (this.#runtime.container(container)?.state !== 'running') return;
    if (fakeOf(annotations, 'run', name, attempt) !== undefined) {
      const argv = argvOf(spec);
      if (this.has(container, argv[0]!)) this.launch({ container, pid: 1, argv, env, cwd: '/' });
    }
    const http = fakeOf(annotations, 'http', name, attempt);
    if (http === 'refuse') this.release(container);
    else if (http !== undefined) {
      this.#add(container, 0, { model: 'server', sockets: spec.ports.map((port) => ({ port })) });
    }
  }

  /** Lets the servers of a container save their data before the stop signal. */
  onContainerStop(container: string): void {
    for (const server of this.serversOf(container)) {
      if (server.config === undefined) continue;
      const reply = modelNamed(server.model)?.onStop?.(server, this.hostOf(container));
      if (reply) this.#runtime.write(container, reply);
      if (reply?.config) this.replace(container, server, { ...server, config: reply.config });
    }
  }

  /** Stores the address of a name that a server needs. Without one the container fails. */
  onResolved({ data, finding }: Finished<Resolving>): void {
    const { container, model, name, error } = data;
    const server = this.serversOf(container).find((s) => s.model === model);
    if (!server) return;
    const record = finding.asked.flatMap((a) => a.answer.answers).find((r) => r.type === 'A');
    if (record) {
      const addresses = { ...server.addresses, [name]: record.data };
      this.replace(container, server, { ...server, addresses });
    } else if (finding.outcome === 'not found' || !/\.[a-z]{2,3}$/.test(name)) {
      const failure = { is: 'upstreamUnknown', host: name } as const;
      this.#continue(container, { stderr: `${error}\n`, exit: 1, failure });
    }
  }

  /** Passes the API server's response to the program that waits for it. */
  onApiResponse({ response, data: { container, request } }: Answer<PodRequest>): void {
    const model = modelNamed(this.modelOf(container));
    if (model?.onApiResponse) this.#continue(container, model.onApiResponse(response, request));
  }

  serversOf(container: string): readonly Server[] {
    return this.#runtime.state.servers.get(container) ?? NONE;
  }

  /** Returns the model of a container's first server, or ''. */
  modelOf(container: string): string {
    return this.serversOf(container)[0]?.model ?? '';
  }

  /** Replaces a server; undefined removes it. */
  replace(container: string, old: Server, next: Server | undefined): void {
    const servers = this.serversOf(container).flatMap((s) => (s === old ? (next ?? []) : s));
    this.#runtime.state.servers.set(container, servers);
  }

  /** Moves a server to the next phase of its life cycle, and records that in the trace. */
  setPhase(
    container: string,
    server: Server,
    phase: keyof typeof PHASE_VERBS,
    drain?: Drain,
  ): void {
    const { phase: _, ...listening } = server;
    this.replace(
      container,
      server,
      phase === 'listening' ? listening : { ...server, phase, ...(drain && { drain }) },
    );
    this.note(container, PHASE_VERBS[phase]);
  }

  /** Records an event of a container's life cycle in the trace. */
  note(container: string, verb: string, num = 0): void {
    const { podUid, name } = this.#runtime.container(container)!;
    const object = `pods/${this.#runtime.pod(podUid).key}`;
    this.#actor.sim.note(this.#actor, { kind: 'work', verb, object, num, body: name });
  }

  /** Returns the server on a port in a Pod's network namespace; the uid `host` is the machine's. */
  find(podUid: string, port: number): Bound | undefined {
    for (const pod of this.#sharingNetwork(podUid)) {
      for (const { id } of pod.containers) {
        const bound = this.findIn(id, port);
        if (bound) return bound;
      }
    }
    return undefined;
  }

  /** Like `find`, for one address of the network namespace. */
  findAt(podUid: string, target: Socket): Bound | undefined {
    const first = this.find(podUid, target.port);
    if (!first || overlaps(first.socket, target)) return first;
    return this.#sharingNetwork(podUid)
      .flatMap((pod) => pod.containers.flatMap(({ id }) => this.findIn(id, target.port) ?? []))
      .find(({ socket }) => overlaps(socket, target));
  }

  /** Returns the server that accepts a connection: the one that has bound the address, or else one that is assumed to. */
  accepting(podUid: string, target: Socket): Bound | undefined {
    const first = this.find(podUid, target.port);
    if (first) return overlaps(first.socket, target) ? first : this.findAt(podUid, target);
    for (const pod of this.#sharingNetwork(podUid)) {
      for (const { id, name } of pod.containers.toReversed()) {
        const bound = this.serving(id, target.port);
        if (!bound) continue;
        const containers = pod.containers.flatMap((c) =>
          c.name === name ? [] : (this.#runtime.state.specs.get(c.id) ?? []),
        );
        if (isAssumedOpen(bound.server, target, { containers, isOnHost: isOnHost(pod) }))
          return bound;
      }
    }
    return undefined;
  }

  /** Returns the server in a container that has accepted a connection to a port. */
  serving(container: string, port: number): Bound | undefined {
    const bound = this.findIn(container, port);
    if (bound) return bound;
    const server = this.serversOf(container).find(
      (s) => s.anyPort ?? s.assumedPorts?.includes(port),
    );
    return server && { container, server, socket: { port, isAssumed: true } };
  }

  /** Returns the server on a UDP port in a Pod's network namespace. */
  findUdp(podUid: string, port: number): Bound | undefined {
    for (const { id } of this.#sharingNetwork(podUid).flatMap((pod) => pod.containers)) {
      const server = this.serversOf(id).find(
        (s) => s.phase !== 'starting' && s.udpPorts?.includes(port),
      );
      if (server) return { container: id, server, socket: { port } };
    }
    return undefined;
  }

  /** Returns the servers in the network namespace of a Pod, or for `host` in the node's. */
  serversIn(podUid: string): readonly Server[] {
    return this.#sharingNetwork(podUid).flatMap((pod) =>
      pod.containers.flatMap(({ id }) => this.serversOf(id)),
    );
  }

  /** Returns the server on a port among those of one container. */
  findIn(container: string, port: number): Bound | undefined {
    for (const server of this.serversOf(container)) {
      for (const socket of server.sockets)
        if (socket.port === port) return { container, server, socket };
    }
    return undefined;
  }

  /** Returns the server that checks logins in a Pod. A Service may translate the port of its only server. */
  databaseIn(podUid: string, port: number) {
    const all = this.#runtime
      .pod(podUid)
      .containers.flatMap(({ id }) =>
        this.serversOf(id).map((server) => ({ container: id, server })),
      );
    const bound = all.length === 1 ? all[0] : this.find(podUid, port);
    const model = bound?.server.config ? modelNamed(bound.server.model) : undefined;
    if (!bound || !model?.judgeLogin) return undefined;
    const { container, server } = bound;
    return {
      container,
      judge: (login: Login) => model.judgeLogin!(login, server, this.hostOf(container)),
      stated: () => model.statedLogins?.(this.hostOf(container)) ?? [],
    };
  }

  /** Returns a container as its programs see it. */
  hostOf(container: string): ProgramHost {
    const spec = this.#runtime.state.specs.get(container)!;
    const pod = this.#runtime.pod(spec.podUid);
    let own = this.#accesses.get(spec);
    if (own?.container !== container)
      this.#accesses.set(spec, (own = this.#accessOf(container, spec)));
    return {
      spec,
      podKey: pod.key,
      objects: this.objects,
      image: own.image,
      fs: own.fs,
      now: this.#actor.now,
      hostname: own.hostname,
      ip: pod.sandboxes[0]?.ip ?? '',
      servers: this.serversOf(container),
      isInUse: own.isInUse,
      isPristine: own.isPristine,
      lacksServices: this.#lacksServices,
      lockHolder: this.#lockHolder,
      logIn: this.#logIn,
    };
  }

  #accessOf(container: string, { image, env, podUid }: NewContainer): Access {
    const { files } = this.#runtime;
    return {
      container,
      image: imageOf(image),
      fs: files.of(container),
      hostname: env['HOSTNAME'] ?? '',
      isInUse: (port, scope) =>
        (scope === 'udp' ? this.findUdp(podUid, port) : this.findAt(podUid, { ...scope, port })) !==
        undefined,
      isPristine: (directory) => files.isPristine(container, directory),
    };
  }

  #sharingNetwork(podUid: string): readonly RuntimePod[] {
    const own = this.#runtime.pod(podUid);
    const isShared = podUid === 'host' || isOnHost(own);
    return isShared ? this.#runtime.state.pods.values().filter(isOnHost) : [own];
  }

  #add(container: string, pid: number, server: NonNullable<Start['server']>): void {
    const added = { ...server, pid, startedAt: this.#actor.now };
    this.#runtime.state.servers.set(container, [...this.serversOf(container), added]);
    if (server.model === 'metrics-server') this.#actor.after(0, 'containerd.scrape', container);
  }

  /** Stops a server for a command such as `nginx -s stop`. A detached one has no process to signal. */
  #stop(container: string, server: Server, gracefulSignal: string | undefined): void {
    const { pid } = server;
    if (pid > 0) this.#runtime.processes.signal(container, pid, gracefulSignal ?? 'TERM');
    if (pid === 0 || !gracefulSignal) this.replace(container, server, undefined);
    if (!gracefulSignal) this.disconnect(container, pid);
  }

  #continue(id: string, next: Start): void {
    this.#runtime.write(id, next);
    if (next.apiRequest) this.#callApi(id, next.apiRequest);
    else
      this.#actor.after(0, 'containerd.exit', { id, code: next.exit ?? 0, failure: next.failure });
  }

  #callApi(container: string, request: ApiRequest): void {
    const { podUid } = this.#runtime.container(container)!;
    const kubelet = this.#actor.sim.find(`${this.#actor.machine}/kubelet`);
    const call: PodRequest = { container, podUid, request };
    const timesOut = this.#lacksServices();
    if (kubelet?.up && !timesOut) this.#actor.send(kubelet, 'kubelet.podRequest', call);
    else
      this.#continue(container, {
        stderr: `${timesOut ? API_SERVICE_TIMEOUT : 'connection refused'}\n`,
        exit: 1,
        failure: { is: 'apiRequestFailed' },
      });
  }
}
