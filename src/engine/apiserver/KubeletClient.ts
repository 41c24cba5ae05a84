import type { ContainerStatus } from '../api/core/pod/containerFields.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MS, SECOND } from '../sim/time.ts';
import { param } from './query.ts';
import type { ApiCall, ApiResponse, KubeletCall, KubeletReply } from '../api/Request.ts';
import { failure, plainError } from './status.ts';
import { containerOf } from './subresources/podConnect.ts';
import { uidOnNode } from '../api/core/pod/mirror.ts';

/** Timeout of Go's dialer. Models: client-go transport cache, net.Dialer Timeout */
const TIMEOUT_US = 30 * SECOND;

/** Linux sends three ARP requests before it reports a host as unreachable. */
const ARP_US = 3_060_000;

/** The kubelet's handlers, with the paths that errors name. */
const PATHS = {
  logs: 'containerLogs',
  exec: 'exec',
  attach: 'attach',
  forward: 'portForward',
  stats: 'stats',
};

interface Waiting {
  readonly call: ApiCall;
  readonly url: string;
  /** Machine of the kubelet, and its process that was dialled. */
  readonly machine: string;
  readonly incarnation: number;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'kubeletClient', KubeletClient> {}
}

/**
 * The API server's client of the kubelets, for container logs and exec.
 * Models: pkg/registry/core/pod/strategy.go LogLocation, pkg/kubelet/client
 */
export class KubeletClient implements Part {
  readonly state = { next: 1, waiting: new PMap<number, Waiting>() };
  readonly handlers = {
    response: (d: KubeletReply) => this.#answer(d.id, d.response),
    refused: (d: KubeletCall) => this.#refused(d.id),
    unreachable: (id: number) => this.#fail(id, 'connect: no route to host'),
    late: (id: number) => this.#late(id),
  };
  readonly #actor: Actor;
  readonly #certificateError: () => string | undefined;
  readonly #reply: (call: ApiCall, r: ApiResponse) => void;

  /** `certificateError` returns why kubelets refuse the server's client certificate. */
  constructor(
    actor: Actor,
    reply: (call: ApiCall, r: ApiResponse) => void,
    certificateError: () => string | undefined,
  ) {
    this.#certificateError = certificateError;
    this.#actor = actor;
    this.#reply = reply;
    actor.addPart('kubeletClient', this);
  }

  onStart(): void {
    this.state.waiting.clear();
  }

  /** Requests a container's log from the Pod's kubelet. Returns a response if one is immediate. */
  logs(call: ApiCall, pod: Pod): ApiResponse | undefined {
    const container = containerOf(pod, param(call.request, 'container'));
    if (typeof container !== 'string') return container;
    if (!pod.spec?.nodeName) return { code: 204, body: '' };
    return this.send(call, pod, 'logs', { container });
  }

  /** Calls a handler of the kubelet of a Pod's node. Its answer becomes the response. */
  send(
    call: ApiCall,
    pod: Pod,
    handler: keyof typeof PATHS,
    given: Pick<KubeletCall, 'container' | 'command' | 'input' | 'http' | 'path'>,
  ): undefined {
    const { container } = given;
    const node = pod.spec?.nodeName ?? '';
    const { name, namespace } = pod.metadata ?? {};
    const host = `${pod.status?.hostIP ?? node}:10250`;
    const path = given.path ?? `${PATHS[handler]}/${namespace}/${name}/${container}`;
    const url = `Get "https://${host}/${path}": dial tcp ${host}`;
    const kubelet = this.#actor.sim.find(`${node}/kubelet`);
    const id = this.state.next++;
    const incarnation = kubelet?.incarnation ?? 0;
    this.state.waiting.set(id, { call, url, machine: node, incarnation });
    if (!kubelet) {
      this.#actor.after(ARP_US, 'kubeletClient.unreachable', id);
      return undefined;
    }
    const error = this.#certificateError();
    if (error && kubelet.up && !this.#actor.sim.silent(this.#actor, kubelet)) {
      this.#actor.send(kubelet, 'certificate.refused', error);
      const response = refusal(handler, name);
      this.#actor.after(MS, 'kubeletClient.response', { id, response });
      return undefined;
    }
    const known = statusNamed(pod, container);
    const asked: KubeletCall = {
      id,
      client: this.#actor.id,
      uid: uidOnNode(pod),
      query: call.request.query ?? {},
      ...(known ? { status: known } : {}),
      ...given,
    };
    const object = given.path ?? `${namespace}/${name}/${container}`;
    const trace = {
      kind: 'request',
      verb: handler === 'logs' || given.path ? 'GET' : 'POST',
      object,
    } as const;
    this.#actor.send(kubelet, `server.${handler}`, asked, {
      bounce: 'kubeletClient.refused',
      trace,
    });
    this.#actor.after(TIMEOUT_US, 'kubeletClient.late', id);
    return undefined;
  }

  /** Only a running kernel refuses a connection; a machine without power does not respond. */
  #refused(id: number): void {
    const w = this.state.waiting.get(id);
    if (!w) return;
    const kernel = this.#actor.sim.find(`${w.machine}/kernel`);
    if (kernel?.up !== false) this.#fail(id, 'connect: connection refused');
    else this.#actor.after(ARP_US, 'kubeletClient.unreachable', id);
  }

  /** Handles the timeout: a command may keep running, unless its machine is gone. */
  #late(id: number): void {
    const w = this.state.waiting.get(id);
    if (!w) return;
    const { sim } = this.#actor;
    const kubelet = sim.find(`${w.machine}/kubelet`);
    const runs = kubelet?.up === true && kubelet.incarnation === w.incarnation;
    if (!runs || sim.silent(this.#actor, kubelet)) this.#fail(id, 'i/o timeout');
    else this.#actor.after(TIMEOUT_US, 'kubeletClient.late', id);
  }

  #fail(id: number, why: string): void {
    const w = this.state.waiting.get(id);
    if (w) this.#answer(id, plainError(`${w.url}: ${why}`));
  }

  #answer(id: number, response: ApiResponse): void {
    const w = this.state.waiting.get(id);
    if (!w) return;
    this.state.waiting.delete(id);
    this.#reply(w.call, response);
  }
}

/** Returns the response to a call that the kubelet answers with 401. */
function refusal(handler: keyof typeof PATHS, pod = ''): ApiResponse {
  if (handler === 'stats') return { code: 401, body: 'Unauthorized' };
  const asked = `the server has asked for the client to provide credentials ( pods/log ${pod})`;
  return handler === 'logs'
    ? failure(401, 'Unauthorized', asked)
    : failure(
        500,
        'InternalError',
        'Internal error occurred: unable to upgrade connection: Unauthorized',
      );
}

function statusNamed(pod: Pod, name: string): ContainerStatus | undefined {
  const {
    containerStatuses: a,
    initContainerStatuses: b,
    ephemeralContainerStatuses: c,
  } = pod.status ?? {};
  return [...(a ?? []), ...(b ?? []), ...(c ?? [])].find((s) => s.name === name);
}
