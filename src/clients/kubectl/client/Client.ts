import type { ObjectName, Patch, Query, Requests } from '../../../engine/kubectl/requests.ts';
import {
  createObject,
  deleteObject,
  getObject,
  sendPatch,
  updateObject,
} from '../../../engine/kubectl/requests.ts';
import { failureOf, warningsOf } from '../../../engine/kubectl/responses.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { kubeletCertificateWarnings } from './kubeletCertificate.ts';
import { notNeededWarnings } from './notNeeded.ts';
import { withoutEffect } from './withoutEffect.ts';
import { onAbort } from './onAbort.ts';
import type { Transport } from './Transport.ts';
import type {
  KubeRequest,
  KubeResponse,
  KubeWatchEvent,
} from '../../../engine/kubectl/KubeRequest.ts';
import { untilAborted } from './untilAborted.ts';

/**
 * Sends requests by kind, throws the API server's errors and forwards its warnings.
 * Models: k8s.io/cli-runtime pkg/resource Helper
 */
export class Client {
  readonly transport: Transport;
  readonly #warn: (message: string) => void;
  readonly #signal: AbortSignal;
  readonly #headers: Readonly<Record<string, string>>;
  /** Warnings already forwarded, so that each is printed once. */
  readonly #warned = new Set<string>();

  /** `headers` go with every request. */
  constructor(
    transport: Transport,
    warn: (message: string) => void,
    signal: AbortSignal,
    headers: Readonly<Record<string, string>> = {},
  ) {
    this.transport = transport;
    this.#warn = warn;
    this.#signal = signal;
    this.#headers = headers;
  }

  /** The number of different warnings so far. */
  get warnings(): number {
    return this.#warned.size;
  }

  /** Returns the body of the response. The warning `ignored` is not forwarded. */
  async ask(r: KubeRequest, ignored?: string): Promise<unknown> {
    this.#signal.throwIfAborted();
    const answer = await this.send(r);
    this.#signal.throwIfAborted();
    const isWrite = r.method !== 'GET' && r.method !== 'DELETE';
    for (const w of [
      ...warningsOf(answer).filter((text) => text !== ignored),
      ...(isWrite ? withoutEffect(r.body, answer.body) : []),
      ...(answer.code === 201 ? notNeededWarnings(answer.body) : []),
      ...(answer.code === 201 ? kubeletCertificateWarnings(answer.body) : []),
    ]) {
      if (!this.#warned.has(w)) this.#warn(w);
      this.#warned.add(w);
    }
    const switched = answer.code === 101;
    if (switched || (answer.code >= 200 && answer.code < 300)) return answer.body;
    throw failureOf(answer);
  }

  /** Returns the response whatever its code. Rejects as soon as the command is cancelled. */
  send(r: KubeRequest): Promise<KubeResponse> {
    return untilAborted(this.#signal, this.transport.request(this.#signed(r), this.#signal));
  }

  /** Sends a last request that nothing waits for, also after the command was cancelled. */
  notify(r: KubeRequest): void {
    this.transport.request(this.#signed(r)).catch(() => undefined);
  }

  /**
   * Follows changes until `onEvent` returns true, the watch is closed or `signal` ends it. Throws
   * if the watch is refused.
   */
  async watch(
    r: KubeRequest,
    onEvent: (e: KubeWatchEvent) => boolean | undefined,
    signal: AbortSignal = this.#signal,
  ): Promise<void> {
    const own = new AbortController();
    const remove = onAbort(signal, () => own.abort());
    let failure: unknown;
    const answer = await this.transport.watch(
      this.#signed(r),
      (e) => {
        if (own.signal.aborted) return;
        try {
          if (onEvent(e) === true) own.abort();
        } catch (error) {
          failure = error;
          own.abort();
        }
      },
      own.signal,
    );
    remove();
    if (failure !== undefined) throw failure;
    this.#signal.throwIfAborted();
    if (answer.code !== 200 && !own.signal.aborted) throw failureOf(answer);
  }

  #signed(r: KubeRequest): KubeRequest {
    return { ...r, headers: { ...r.headers, ...this.#headers } };
  }

  /** Sends each request of some work that kubectl in a Pod shares, and returns its result. */
  async perform<T>(
    work: Requests<T>,
    sleep = (us: number) => this.transport.sleep(us, this.#signal),
  ): Promise<T> {
    let step = work.next();
    while (!step.done) {
      let body: unknown;
      try {
        body = await ('path' in step.value ? this.ask(step.value) : sleep(step.value.sleepUs));
      } catch (error) {
        step = work.throw(error);
        continue;
      }
      step = work.next(body);
    }
    return step.value;
  }

  get(k: Kind, namespace: string, name: string, query?: Query): Promise<KubeObject> {
    return this.perform(getObject(k, { namespace, name }, query));
  }

  create(k: Kind, namespace: string, object: KubeObject, query: Query): Promise<KubeObject> {
    return this.perform(createObject(k, namespace, object, query));
  }

  update(k: Kind, at: ObjectName, body: unknown, query: Query): Promise<KubeObject> {
    return this.perform(updateObject(k, at, body, query));
  }

  patch(k: Kind, at: ObjectName, patch: Patch, query: Query): Promise<KubeObject> {
    return this.perform(sendPatch(k, at, patch, query));
  }

  delete(k: Kind, at: ObjectName, body: unknown, query: Query): Promise<unknown> {
    return this.perform(deleteObject(k, at, body, query));
  }
}
