import type { Actor, Part, StopKind } from '../sim/Actor.ts';
import type { EtcdRequest, EtcdResponse, EtcdWatchReply } from '../etcd/EtcdApi.ts';
import { PMap } from '../sim/PMap.ts';
import type { SimEvent } from '../sim/SimEvent.ts';
import type { Continuation, DataOf, StepsOf } from '../sim/Steps.ts';

interface Waiting {
  readonly then: EtcdStep;
  readonly data: unknown;
}

/** The argument of the handler that receives etcd's response. */
export interface EtcdAnswer<D> {
  readonly response: EtcdResponse;
  readonly data: D;
}

type EtcdStep = Continuation<EtcdAnswer<never>>;

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'etcdClient', EtcdClient> {}
}

/** The API server's connection to a member of etcd. */
export class EtcdClient implements Part {
  readonly state = { next: 1, waiting: new PMap<number, Waiting>() };
  readonly handlers = {
    response: (d: { id: number; response: EtcdResponse }, e: SimEvent) =>
      this.#answer(d.id, d.response, e),
    refused: (d: { id: number }, e: SimEvent) =>
      this.#answer(d.id, { type: 'error', reason: 'stopped', revision: 0 }, e),
    event: (d: EtcdWatchReply, e: SimEvent) => {
      if (e.from === this.#member()?.id) this.#onEvent(d);
    },
    closed: (_: { reason: string }) => this.#onClosed(),
  };
  readonly #actor: Actor;
  readonly #member: () => Actor | undefined;
  readonly #onEvent: (d: EtcdWatchReply) => void;
  readonly #onClosed: () => void;

  constructor(
    actor: Actor,
    member: () => Actor | undefined,
    onEvent: (d: EtcdWatchReply) => void,
    onClosed: () => void,
  ) {
    this.#actor = actor;
    this.#member = member;
    this.#onEvent = onEvent;
    this.#onClosed = onClosed;
  }

  onStart(): void {
    this.state.waiting.clear();
  }

  onStop(_how: StopKind): void {
    this.state.waiting.clear();
  }

  /** Sends a request to the member. The actor's handler `then` receives an `EtcdAnswer`. */
  call<K extends EtcdStep>(request: EtcdRequest, then: K, data: DataOf<K>): void {
    const id = this.state.next++;
    this.state.waiting.set(id, { then, data });
    const member = this.#member();
    if (!member) return this.#actor.after(0, 'etcdClient.refused', { id });
    const verb = request.type === 'txn' ? (request.success[0]?.op ?? 'txn') : request.type;
    const object =
      request.type === 'txn'
        ? (request.success[0]?.key ?? '')
        : 'key' in request
          ? request.key
          : '';
    this.#actor.send(
      member,
      'etcd.request',
      { id, client: this.#actor.id, request },
      { bounce: 'etcdClient.refused', trace: { kind: 'request', verb, object } },
    );
  }

  #answer(id: number, response: EtcdResponse, e: SimEvent): void {
    const w = this.state.waiting.get(id);
    if (!w) return;
    this.state.waiting.delete(id);
    this.#actor.call(w.then, { response, data: w.data as never }, e);
  }
}
