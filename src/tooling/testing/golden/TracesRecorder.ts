import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { ApiCall, ApiRequest } from '../../../engine/api/Request.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Change } from '../../../engine/etcd/mvcc/Store.ts';
import type { SimEvent } from '../../../engine/sim/SimEvent.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Asked } from './TracesTimeline.ts';
import { accountOf, TracesTimeline } from './TracesTimeline.ts';

const VERBS: Readonly<Record<string, string>> = {
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};

/** Verb and subresource as an audit log names them. */
function didOf(r: ApiRequest): string {
  const parts = r.path.split('/').filter(Boolean);
  const rest = parts[0] === 'api' ? parts.slice(2) : parts.slice(3);
  const own = rest[2] === 'status' || rest[2] === 'finalize';
  const inside = rest[0] === 'namespaces' && rest.length > 2 && !own ? rest.slice(2) : rest;
  const verb = r.method === 'DELETE' && inside.length === 1 ? 'deletecollection' : VERBS[r.method];
  return inside.length > 2 ? `${verb} ${inside[2]}` : (verb ?? r.method);
}

/**
 * Watches a cluster from outside: every change of every object with the request that made it. The
 * actor is the request's service account in kube-system (`deployment-controller`), or else its
 * `user-agent` up to a slash, or else the name of the process that sent it.
 */
export class TracesRecorder {
  readonly timeline = new TracesTimeline();
  readonly #cluster: Cluster;
  readonly #asked = new Map<number, Asked>();
  readonly #parent = new Map<number, number>();
  #next = 0;
  #zero = 0;

  constructor(cluster: Cluster, onRequest: (e: SimEvent) => SimEvent) {
    this.#cluster = cluster;
    const { queue } = cluster.sim;
    const push = queue.push.bind(queue);
    const servers = new Set([...cluster.apiServers, ...cluster.etcds].map((a) => a.id));
    queue.push = (e) => {
      if (!servers.has(e.to)) push(e);
      else push(this.#note(e.what === 'apiserver.request' ? onRequest(e) : e));
    };
  }

  #note(e: SimEvent): SimEvent {
    if (e.what === 'apiserver.request') {
      const { request } = e.data as ApiCall;
      if (request.method !== 'GET') this.#asked.set(e.seq, this.#who(e, request));
    } else if (e.cause !== 0 && !e.what.includes('raft')) this.#parent.set(e.seq, e.cause);
    return e;
  }

  #who(e: SimEvent, request: ApiRequest): Asked {
    const from = this.#cluster.sim.actor(e.from);
    const binary = from.name.slice(from.name.indexOf('/') + 1);
    const account = accountOf(request.user?.username ?? '');
    const agent = account ?? request.headers?.['user-agent']?.split('/')[0] ?? binary;
    const actor = binary === 'kubelet' ? `kubelet ${from.machine}` : agent;
    return { actor, did: didOf(request) };
  }

  /** Starts the recording's clock. */
  begin(): void {
    this.#zero = this.#cluster.sim.now;
    this.timeline.clear();
    this.#next = this.#cluster.etcds[0]!.etcd.state.history.end;
  }

  /** Collects new changes; call it before the store compacts. */
  drain(): void {
    const { history } = this.#cluster.etcds[0]!.etcd.state;
    for (; this.#next < history.end; this.#next++) {
      const c = history.at(this.#next);
      if (c) this.#take(c);
    }
  }

  #take({ type, kv, prev }: Change): void {
    const object = (kv.value ?? prev?.value) as KubeObject | undefined;
    if (!object?.kind) return;
    this.timeline.take({
      t: (this.#cluster.sim.now - this.#zero) / SECOND,
      object,
      old: prev?.value as KubeObject | undefined,
      isRemoved: type === 'DELETE',
      asked: this.#requestOf(kv.cause),
    });
  }

  /** The request behind an entry of the queue. */
  #requestOf(cause: number): Asked | undefined {
    for (let id: number | undefined = cause; id !== undefined; id = this.#parent.get(id)) {
      const asked = this.#asked.get(id);
      if (asked) return asked;
    }
    return undefined;
  }
}
