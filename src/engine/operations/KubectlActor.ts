import type { RequestCommand } from '../api/ClusterCommand.ts';
import type { ApiResponse } from '../api/Request.ts';
import { Kubeadm } from '../bootstrap/Kubeadm.ts';
import type { Manifest } from '../api/kubeadm/Manifest.ts';
import type { Answer, ClientRequest, WatchStep } from '../client/ApiClient.ts';
import { ApiClient } from '../client/ApiClient.ts';
import type { Part } from '../sim/Actor.ts';
import { Actor } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { StepsOf } from '../sim/Steps.ts';
import type { Finished } from '../network/client/NetClients.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import type { DockerCall } from '../api/DockerCall.ts';
import { DOCKER_PATH } from '../api/DockerCall.ts';
import { ETCD_PATH } from '../api/EtcdCall.ts';
import { EtcdCalls } from './EtcdCalls.ts';
import { ProxySwitch } from './ProxySwitch.ts';
import { sendDockerCall } from '../runtime/docker/dockerd.ts';
import { ENDPOINT_IP } from '../api/kubeconfig/clusterEndpoint.ts';
import { ADMINISTRATOR } from '../api/kubeconfig/administrator.ts';
import type { DescribedImages, DescriptionKeeper } from '../runtime/described/describedImages.ts';

/** Steps that a request may take at most when it is waited for. */
const STEPS_MAX = 2_000_000;

/** A message of an open stream: its response, an event, or its end. */
export type StreamStep = Answer<number> | WatchStep<number>;

/** Receives responses. It is outside of the cluster and not part of the state. */
export interface KubectlListener {
  answered(ticket: number, response: ApiResponse): void;
  streamed(ticket: number, step: StreamStep): void;
}

/** A request of the terminal, and the id of the kernel that sends it. */
interface TerminalTask {
  readonly ticket: number;
  readonly kernel: number;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'kubectl', KubectlActor> {}
}

/**
 * The client for all actions from outside: the page's Apply, terminal and menus. It is an ordinary
 * client on its own machine, with administrator rights. A request's ticket is its root.
 */
export class KubectlActor extends Actor implements Part, DescriptionKeeper {
  readonly state = {
    /** Request ids of open streams by ticket. */
    streams: new PMap<number, number>(),
    described: undefined as DescribedImages | undefined,
  };
  readonly handlers = {
    answered: (a: Answer<number>) => this.listener?.answered(a.data, a.response),
    fetched: (f: Finished<TerminalTask>) => this.#fetched(f),
    dockerAnswered: (body: { data: number; error?: string }) =>
      this.listener?.answered(body.data, { code: 200, body }),
    streamed: (s: StreamStep) => this.#streamed(s),
  };
  listener: KubectlListener | undefined;
  /** Creates the cluster's initial objects; undefined when there are none. */
  readonly kubeadm: Kubeadm | undefined;
  readonly proxySwitch: ProxySwitch;
  readonly #api: ApiClient;
  readonly #etcd: EtcdCalls;

  constructor(sim: Simulation, servers: () => readonly Actor[], manifests: readonly Manifest[]) {
    super(sim, 'client', 'kubectl');
    this.#api = new ApiClient(this, {
      user: ADMINISTRATOR,
      userAgent: 'kubectl',
      servers,
      host: () => ENDPOINT_IP,
      isBrief: true,
    });
    this.addPart('kubectl', this);
    const answer: KubectlListener['answered'] = (ticket, r) => this.listener?.answered(ticket, r);
    this.#etcd = new EtcdCalls(this, answer);
    this.kubeadm = manifests.length > 0 ? new Kubeadm(this, this.#api, manifests) : undefined;
    this.proxySwitch = new ProxySwitch(this, this.#api, answer);
  }

  /** Prepares for loading a keyframe. One that lacks a field or a part would leave it as it is. */
  prepareLoad(): void {
    this.sim.changes(this);
    this.state.described = undefined;
    this.proxySwitch.forget();
  }

  /** Sends a request, within a command; the listener gets its answer under the ticket. */
  submit(request: ClientRequest, ticket: number): void {
    if (request.path === DOCKER_PATH) sendDockerCall(this, request.body as DockerCall, ticket);
    else if (request.path === ETCD_PATH) this.#etcd.send(request.body, ticket);
    else this.#api.request(request, 'kubectl.answered', ticket);
  }

  /** Opens a watch or a followed log, within a command. */
  open(request: ClientRequest, ticket: number): void {
    const id = this.#api.request(request, 'kubectl.streamed', ticket);
    this.state.streams.set(ticket, id);
  }

  /** Closes a stream; no further events are delivered. */
  cancel(ticket: number): void {
    const id = this.state.streams.get(ticket);
    if (id === undefined) return;
    this.state.streams.delete(ticket);
    this.#api.cancel(id);
  }

  /**
   * Sends a request and lets the cluster run exactly until its response; for tests and tools, which
   * may inspect every step.
   */
  ask(request: ClientRequest, look?: () => void): { response: ApiResponse; root: number } {
    const answers = new Map<number, ApiResponse>();
    const before = this.listener;
    this.listener = {
      answered: (ticket, response) => void answers.set(ticket, response),
      streamed: () => undefined,
    };
    const root = this.sim.command();
    this.submit(request, root);
    this.sim.endCommand();
    for (let i = 0; i < STEPS_MAX && !answers.has(root); i++) {
      this.sim.step();
      look?.();
    }
    this.listener = before;
    return { response: answers.get(root) ?? { code: 0, body: 'no answer' }, root };
  }

  /** Delivers the result of `beginTerminalTask` and closes its connection. */
  #fetched({ task, data, finding }: Finished<TerminalTask>): void {
    const { ticket, kernel } = data;
    (this.sim.actor(kernel) as KernelActor).clients.close(task);
    this.listener?.answered(ticket, { code: 200, body: finding });
  }

  #streamed(s: StreamStep): void {
    const open = 'response' in s ? s.response.watch === true : s.step !== 'closed';
    if (!open) this.state.streams.delete(s.data);
    this.listener?.streamed(s.data, s);
  }
}

/** Returns a recorded request as a client sends it. */
export function clientRequestOf(r: RequestCommand): ClientRequest {
  return r.headers ? r : { ...r, headers: { 'content-type': 'application/json' } };
}
