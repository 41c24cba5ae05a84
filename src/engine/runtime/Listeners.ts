import type { Finished } from '../network/client/NetClients.ts';
import { proxyRequest } from '../network/client/proxyRequest.ts';
import type { Tuple } from '../network/kernel/Conntrack.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import { kernelName } from '../network/kernel/kernelName.ts';
import type {
  Arrived,
  DatagramArrived,
  HttpArrived,
  PodServers,
} from '../network/sockets/messages.ts';
import { sentBy } from '../network/sockets/copies.ts';
import { NGINX_PLAIN_HTTP, nginxPage } from '../network/sockets/nginxPage.ts';
import type { HttpResponse } from '../network/sockets/PodServers.ts';
import { isRaw, PLAIN_HTTP } from '../network/sockets/PodServers.ts';
import {
  isClientHello,
  NO_HANDSHAKE,
  serverHello,
  UNKNOWN_CERTIFICATE,
} from '../network/tls/handshake.ts';
import type { Actor } from '../sim/Actor.ts';
import type { Counted } from '../sim/ChangeCount.ts';
import { MS, SECOND } from '../sim/time.ts';
import { modelNamed } from './programs/models.ts';
import { serverKeepaliveSeconds } from './programs/serverKeepalive.ts';
import type { Model, ProgramHost, Reply, ServerRequest, Upstream } from './programs/Program.ts';
import { reportAssumedProbe } from './assumedProbes.ts';
import { beginRequest } from './beginRequest.ts';
import { writtenLines } from './containerLog.ts';
import type { CriAnswer, CriAsked, CriCall } from './Cri.ts';
import { fakeOf, phaseOf } from './fakes.ts';
import { AREA } from './files/Disk.ts';
import type { Periodic } from './ProbeLogs.ts';
import type { Bound, Programs } from './Programs.ts';
import { isSystemImage } from './Programs.ts';
import type { RuntimeView } from './RuntimeView.ts';
import { unwrittenFiles } from './unknownFiles.ts';
import type { WaitResult, Waiting } from './Waiting.ts';
import { requestWith } from './Waiting.ts';
import { connectToHost } from './hostConnection.ts';
import { httpAnswer } from './httpAnswer.ts';
import { daemonPage } from './daemons.ts';
import { imageOf } from './images/imageOf.ts';
import { overlaps, targetSocket } from './images/Image.ts';
import { describedReply, hasFailed } from './described/describedReply.ts';
import { descriptionOf } from './descriptionOf.ts';
import type { RequestFailure } from '../network/sockets/RequestFailure.ts';

/** Derived: responses with the address of the server that sent them last. */
const sentResponses = new WeakMap<object, NonNullable<Reply['response']>>();

type Connect = Extract<CriCall, { call: 'connect' }>;

/** The result of the kubelet's connection to a container, and its duration in µs. */
export interface Reached {
  readonly answer: Pick<CriAnswer, 'status' | 'error' | 'errorCode' | 'health' | 'redirect'>;
  readonly delayUs: number;
  /** Is true when further probes get the same result and change nothing until `inputs` change. */
  readonly repeats?: boolean;
}

const REFUSED: Reached = { answer: { error: 'connection refused' }, delayUs: 0 };
const OPEN: Reached = { answer: { status: 0 }, delayUs: 0, repeats: true };
const TOO_SLOW = { error: 'timeout', errorCode: 'DeadlineExceeded' } as const;
const NOT_TLS = 'http: server gave HTTP response to HTTPS client';
const OK: HttpResponse = { status: 200, server: '', body: 'OK\n' };
const CLOSED: HttpResponse = { status: 0, server: '', body: '' };
const RAW = { path: '', headers: { Protocol: 'raw' } };

/** nginx's proxy_connect_timeout and proxy_read_timeout. */
const UPSTREAM_US = 60 * SECOND;

/** Returns the model of a server; undefined for the cluster's own programs. */
function modelOf(name: string, { image }: ProgramHost): Model | undefined {
  return isSystemImage(image) ? undefined : modelNamed(name);
}

function waits({ upstream, dial, run }: Reply): boolean {
  return (upstream ?? dial ?? run) !== undefined;
}

/** Returns the two ends of a packet as its server sees them. */
function endsOf({
  src,
  sport,
  dst,
  dport,
}: Tuple): Pick<ServerRequest, 'from' | 'fromPort' | 'to' | 'port'> {
  return {
    from: dst.startsWith('127.') ? '127.0.0.1' : src,
    fromPort: sport,
    to: dst,
    port: dport,
  };
}

/** Returns what Go's HTTP client makes of a reply. */
function reachedBy({ response = CLOSED, delayUs = 0 }: Reply, timeoutUs: number): Reached {
  const { status, body } = response;
  if (timeoutUs > 0 && delayUs >= timeoutUs)
    return { answer: { error: 'timeout' }, delayUs: timeoutUs };
  if (status !== 0) return { answer: httpAnswer(response), delayUs };
  const broken = 'net/http: HTTP/1.x transport connection broken: malformed HTTP response';
  return { answer: { error: body === '' ? 'EOF' : `${broken} ${JSON.stringify(body)}` }, delayUs };
}

/** Returns a reply with the status and delay of a `fake/http` schedule. */
function scheduled(
  { response = OK, stdout = '' }: Reply,
  schedule: string,
  uptimeUs: number,
): Reply {
  const { value, delayUs } = phaseOf(schedule, uptimeUs);
  const status = Number(value) || 200;
  if (status === response.status) return { response, stdout, delayUs };
  const body = status < 400 ? OK.body : `<html><body><h1>${status}</h1></body></html>\n`;
  const isNginx = status >= 400 && response.server.startsWith('nginx');
  return {
    response: isNginx ? nginxPage(status) : { status, server: response.server, body },
    stdout: stdout.replace(`" ${response.status}`, `" ${status}`),
    delayUs,
  };
}

/** Passes requests of the network and of the kubelet to the servers in a machine's containers. */
export class Listeners implements PodServers {
  readonly #actor: Actor;
  readonly #runtime: RuntimeView;
  readonly #programs: Programs;

  constructor(actor: Actor, runtime: RuntimeView, programs: Programs) {
    this.#actor = actor;
    this.#runtime = runtime;
    this.#programs = programs;
  }

  listener(uid: string, { dst, dport }: HttpArrived['packet']): Bound | undefined {
    const bound = this.#programs.accepting(uid, targetSocket(dport, dst.startsWith('127.')));
    return bound?.server.phase === 'starting' ? undefined : bound;
  }

  keepaliveSeconds(uid: string, packet: HttpArrived['packet']): number | undefined {
    const bound = this.listener(uid, packet);
    return bound && serverKeepaliveSeconds(bound.server.model);
  }

  hasUdpPort(uid: string, port: number): boolean {
    return this.#programs.findUdp(uid, port) !== undefined;
  }

  datagram({ to, packet, body = '' }: DatagramArrived): ReturnType<PodServers['datagram']> {
    const bound = this.#programs.findUdp(to, packet.dport);
    if (!bound) return undefined;
    const { container, server } = bound;
    const request = { ...RAW, body, ...endsOf(packet) };
    const host = this.#programs.hostOf(container);
    const reply = modelNamed(server.model)?.answerDatagram?.(request, server, host);
    if (reply) this.#apply(bound, reply);
    return reply && { answer: reply.response?.body };
  }

  finished({ to, packet }: Arrived): void {
    const bound = this.#programs.find(to, packet.dport);
    const reply =
      bound &&
      modelNamed(bound.server.model)?.onClose?.({ ...RAW, ...endsOf(packet) }, bound.server);
    if (reply) this.#apply(bound, reply);
  }

  http(container: string, arrived: HttpArrived): ReturnType<PodServers['http']> {
    const { path, headers, method, body, packet, keep, tls } = arrived;
    const bound = this.#programs.serving(container, packet.dport)!;
    const { server } = bound;
    if (isRaw(arrived) && !body && !modelNamed(server.model)?.speaksFirst?.(server))
      return { delayUs: 0, response: { ...CLOSED, staysOpen: true } };
    const refusal = server.model === 'nginx' ? NGINX_PLAIN_HTTP : PLAIN_HTTP;
    const isOtherScheme = (bound.socket.protocol === 'tls') !== (arrived.tls === true);
    if (isOtherScheme && !this.#speaksBoth(bound))
      return { delayUs: 0, response: arrived.tls ? NO_HANDSHAKE : refusal };
    if (isClientHello(arrived)) {
      const host = this.#programs.hostOf(container);
      const model = modelNamed(server.model);
      const pem = model?.certificate?.(server, packet.dport, arrived.serverName, host);
      return { delayUs: 0, response: serverHello(pem ? { pem } : UNKNOWN_CERTIFICATE) };
    }
    const { from, fromPort, to, port } = endsOf(packet);
    const request = requestWith({
      path,
      headers,
      method,
      body,
      keep,
      tls,
      from,
      fromPort,
      to,
      port,
    });
    const waiting = { container, request, client: arrived };
    const reply = this.#runtime.cgroups.work.serve(waiting) && this.#serve(bound, waiting);
    if (!reply) return undefined;
    const by = arrived.to === 'host' ? '' : packet.dst;
    return { delayUs: reply.delayUs ?? 0, response: this.#sentBy(by, reply) };
  }

  /** Adds the server's address. Repeated replies share the result, because the trace keeps each. */
  #sentBy(by: string, { response, cacheable }: Reply): NonNullable<Reply['response']> {
    const known = cacheable ? sentResponses.get(response!) : undefined;
    if (known?.by === by) return known;
    const sent = sentBy(by, response ?? CLOSED);
    if (cacheable && response) sentResponses.set(response, sent);
    return sent;
  }

  /**
   * Returns the result of a probe. It is undefined when it needs CPU time or the network;
   * the probe then needs `connect`.
   */
  reach(call: Connect, probe?: Periodic): Reached | undefined {
    if (this.#leavesPod(call)) return undefined;
    const bound = this.#probed(call);
    if (!bound || bound.server.phase) return REFUSED;
    return this.#needsCpu(bound, call) ? undefined : this.#reach(bound, call, probe);
  }

  /** The kernel accepts a plain connection without the program. */
  #needsCpu({ container }: Bound, { path, grpcService }: Connect): boolean {
    if ((path ?? grpcService) === undefined) return false;
    const spec = this.#runtime.state.specs.get(container)!;
    return (
      !isSystemImage(imageOf(spec.image)) && this.#runtime.cgroups.work.chargesProbes(container)
    );
  }

  #reach(bound: Bound, call: Connect, probe?: Periodic): Reached | undefined {
    if (call.grpcService !== undefined) return this.#checkHealth(bound, call, call.grpcService);
    if (call.path === undefined) return OPEN;
    const isOtherScheme = call.tls === (bound.socket.protocol !== 'tls');
    if (isOtherScheme && modelNamed(bound.server.model)?.knowsTls)
      return { answer: call.tls ? { error: NOT_TLS } : { status: 400 }, delayUs: 0 };
    const reply = this.#reply(bound, this.#probeRequest(call));
    if (waits(reply)) return undefined;
    const { answer, delayUs } = reachedBy(reply, call.timeoutUs);
    const { probeLogs, state } = this.#runtime.processes;
    // An attached session needs each line when it is written.
    const isFixed = reply.cacheable && !reply.notModelled && state.sessions.size === 0;
    const repeats = probe !== undefined && isFixed === true && delayUs === 0 && !answer.redirect;
    if (!repeats || !probeLogs.continues(probe, bound.container, writtenLines(reply))) {
      this.#apply(bound, reply);
    }
    return { answer, delayUs, repeats };
  }

  /** Returns the maps whose changes can affect `reach`. */
  inputs(): readonly Counted[] {
    const { state, files, processes } = this.#runtime;
    const remote = files.diskOf(AREA.remote).entries;
    return [state.servers, state.specs, state.disk, remote, processes.state.sessions];
  }

  /** Handles the kubelet's call `connect`. */
  connect(client: CriAsked, call: Connect): void {
    if (this.#leavesPod(call)) return connectToHost(this.#actor, this.#runtime, client);
    const reached = this.reach(call);
    if (reached) return this.#answer(client, reached);
    const bound = this.#probed(call)!;
    const waiting = { container: bound.container, request: this.#probeRequest(call), client };
    if (!this.#needsCpu(bound, call)) this.resume(waiting, {});
    else if (this.#runtime.cgroups.work.serve(waiting, call.timeoutUs)) this.afterWork(waiting, 0);
  }

  /** Continues a request that has waited for CPU time. That wait counts against a probe's timeout. */
  afterWork(waiting: Waiting, tookUs: number): void {
    const { container, client } = waiting;
    if ('packet' in client) return this.resume(waiting, {});
    const call = client.request as Connect;
    if (call.timeoutUs > 0 && tookUs >= call.timeoutUs)
      return this.#runtime.answer(client, TOO_SLOW);
    const request = { ...call, timeoutUs: call.timeoutUs && call.timeoutUs - tookUs };
    const bound = this.#programs.serving(container, call.port);
    const reached = bound && this.#reach(bound, request);
    if (reached) this.#answer(client, reached);
    else this.resume({ ...waiting, client: { ...client, request } }, {});
  }

  /** Completes a request with the result of the one that its server sent. */
  onUpstream({ data, finding }: Finished<Waiting>): void {
    const failure = finding.outcome === 'not found' ? 'unresolved' : 'failed';
    const upstream = finding.response ?? (finding.outcome === 'timeout' ? 'timeout' : failure);
    this.resume(data, { upstream }, finding.failure);
  }

  /** Continues a request with the result of its server's `dial`. */
  onDialled({ task, data, finding }: Finished<Waiting>): void {
    const { sim, machine } = this.#actor;
    if (finding.isOpen) (sim.find(kernelName(machine)) as KernelActor).clients.close(task);
    this.resume(data, { dialled: [...(data.request.dialled ?? []), finding] }, finding.failure);
  }

  /** Handles a request again, with what its server has waited for. `cause` is why that has failed. */
  resume(waiting: Waiting, result: WaitResult, cause?: RequestFailure): void {
    const { container, request, client } = waiting;
    const bound = this.#programs.serving(container, request.port);
    const reply = bound
      ? this.#serve(bound, { container, request: requestWith(request, result), client })
      : {};
    if (!reply) return;
    if ('packet' in client) {
      const { sim, machine, now } = this.#actor;
      const { packet, to, keep, serial } = client;
      const response = sentBy(to === 'host' ? '' : packet.dst, reply.response ?? CLOSED);
      if (cause && response.status >= 400) response.failure ??= cause;
      const at = now + (reply.delayUs ?? 0);
      const answering = { packet, to, client: client.client, keep, serial, response };
      sim.schedule(sim.find(kernelName(machine))!, at, 'sockets.respond', answering);
    } else if (result.upstream === 'timeout') this.#runtime.answer(client, { error: 'timeout' });
    else this.#answer(client, reachedBy(reply, (client.request as Connect).timeoutUs));
  }

  /** Nothing says whether a port uses TLS if only the Pod's spec tells of it. */
  #speaksBoth({ container, socket, server: { model } }: Bound): boolean {
    if (model !== 'server') return model === 'stand-in';
    return socket.isAssumed ?? this.#programs.hostOf(container).image.sockets === 'declared';
  }

  /** A gRPC client repeats its handshake with any other server until the timeout. */
  #checkHealth(
    { container, server }: Bound,
    { port, timeoutUs }: Connect,
    service: string,
  ): Reached {
    const host = this.#programs.hostOf(container);
    const model = modelOf(server.model, host);
    if (!model) return OPEN;
    const own = model.grpcHealth?.({ port, service }, server, host);
    const health = own && hasFailed(server, host) ? 'NOT_SERVING' : own;
    if (!health) return { answer: { error: 'timeout' }, delayUs: timeoutUs };
    const delayUs = Math.round((descriptionOf(host.spec).delay ?? 0) * SECOND);
    return timeoutUs > 0 && delayUs >= timeoutUs
      ? { answer: TOO_SLOW, delayUs: timeoutUs }
      : { answer: { status: 0, health }, delayUs };
  }

  #answer(asked: CriAsked, { answer, delayUs }: Reached): void {
    if (delayUs === 0) this.#runtime.answer(asked, answer);
    else this.#actor.after(delayUs, 'processes.connected', { asked, answer });
  }

  /** Returns whether a call has a `host` other than the loopback address of a Pod on the host network. */
  #leavesPod({ id, host }: Connect): boolean {
    if (host === undefined) return false;
    const ip = this.#runtime.pod(this.#runtime.container(id)?.podUid ?? '').sandboxes[0]?.ip;
    return ip !== '' || !/^(?:localhost$|127\.)/.test(host);
  }

  /** The kubelet connects to the Pod's address, so any of its containers may answer. */
  #probed(call: Connect): Bound | undefined {
    const { port } = call;
    const { id = '', podUid = '' } = this.#runtime.container(call.id) ?? {};
    const target = targetSocket(port, Boolean(call.host));
    const own = this.#programs.findIn(id, port);
    return own && overlaps(own.socket, target) ? own : this.#programs.accepting(podUid, target);
  }

  #probeRequest({ id, port, path = '/', headers }: Connect): ServerRequest {
    const ip =
      this.#runtime.pod(this.#runtime.container(id)!.podUid).sandboxes[0]?.ip || '127.0.0.1';
    return {
      path: path.startsWith('/') ? path : `/${path}`,
      headers: { Host: `${ip}:${port}`, 'User-Agent': 'kube-probe/1.36', ...headers },
      from: ip.replace(/\d+$/, '1'),
      port,
    };
  }

  /** Returns the reply, or undefined when `resume` will complete the request. */
  #serve(bound: Bound, waiting: Waiting): Reply | undefined {
    const { container, request } = waiting;
    let reply = this.#reply(bound, request);
    if (reply.upstream && request.upstream) reply = {};
    if (reply.upstream && !this.#forward(bound, reply.upstream, waiting)) {
      reply = this.#reply(bound, { ...request, upstream: 'failed' });
    }
    if (reply.dial) {
      const then = { what: 'containerd.dialled', data: waiting } as const;
      if (!beginRequest(this.#actor, this.#programs.hostOf(container), reply.dial, then))
        reply = { response: CLOSED, notModelled: 'so many requests of servers at once' };
    }
    if (reply.run) this.#runtime.processes.runFor(container, reply.run, waiting);
    this.#apply(bound, reply);
    return waits(reply) ? undefined : reply;
  }

  #forward({ container, server }: Bound, upstream: Upstream, data: Waiting): boolean {
    const { client } = data;
    const { addresses = {} } = server;
    const host = Object.hasOwn(addresses, upstream.host)
      ? addresses[upstream.host]!
      : upstream.host;
    const limitUs = 'packet' in client ? UPSTREAM_US : (client.request as Connect).timeoutUs;
    const request = proxyRequest({ ...upstream, host }, 0, limitUs);
    const then = { what: 'containerd.upstream', data } as const;
    return beginRequest(this.#actor, this.#programs.hostOf(container), request, then);
  }

  #reply({ container, server }: Bound, request: ServerRequest): Reply {
    const host = this.#programs.hostOf(container);
    const model = modelOf(server.model, host);
    const page = !model && daemonPage(this.#actor, server.model, request);
    if (page) return { response: page };
    const own = (model && describedReply(model, request, server, host)) ?? {
      response: OK,
      cacheable: true,
    };
    const unwritten = own.missing && unwrittenFiles(host, own.missing);
    const reply = unwritten ? this.#withoutFiles(container, request, own, unwritten) : own;
    const { annotations, name, attempt } = host.spec;
    const schedule = fakeOf(annotations, 'http', name, attempt);
    return schedule === undefined ? reply : scheduled(reply, schedule, host.now - server.startedAt);
  }

  /** Names the cause of a missing file. The kubelet's requests, which arrive at no address, pass. */
  #withoutFiles(container: string, { to }: ServerRequest, reply: Reply, files: string): Reply {
    const { response = OK, stderr = '' } = reply;
    if (to === undefined && response.status >= 400) {
      reportAssumedProbe(this.#runtime, container, files);
      return { response: OK };
    }
    const note = `not modelled: ${files}\n`;
    const logged = stderr && { stderr: stderr + note };
    return { ...reply, ...logged, response: { ...response, body: response.body + note } };
  }

  #apply({ container, server }: Bound, reply: Reply): void {
    const { config, exit, received, delayUs = 0 } = reply;
    this.#actor.sim.changes(this.#actor);
    this.#runtime.write(container, reply);
    if (config !== undefined) this.#programs.replace(container, server, { ...server, config });
    if (exit !== undefined)
      this.#actor.after(delayUs + MS, 'containerd.exit', { id: container, code: exit });
    if (received !== undefined) this.#runtime.processes.resume(container, server.pid, received);
  }
}
