import type { KubeEvent } from '../api/core/event/fields.ts';
import type { ObjectReference } from '../api/core/references.ts';
import type { Answer, ApiClient } from './ApiClient.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import { rfc3339Micro } from '../sim/rfc3339.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MINUTE } from '../sim/time.ts';

/** Interval at which a series is rewritten, and the idle time after which it ends. */
const REFRESH_US = 30 * MINUTE;
const FINISH_US = 6 * MINUTE;

/** An event as a component of events.k8s.io reports it. Models: events.k8s.io/v1 Event */
export interface SeriesReport {
  readonly regarding: ObjectReference;
  readonly related?: ObjectReference;
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly action: string;
  readonly note: string;
}

interface Known {
  readonly namespace: string;
  readonly name: string;
  /** 0: seen once. */
  readonly count: number;
  readonly lastAt: number;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'events', SeriesRecorder> {}
}

/**
 * Writes events of events.k8s.io: the first occurrence at once, the second as the beginning of a
 * series, further ones are counted and written every 30 minutes and when 6 minutes pass without
 * one. Events that differ only in the note count as the same. They are written through the core/v1
 * path, which stores the same object.
 * Models: client-go tools/events/event_broadcaster.go
 */
export class SeriesRecorder implements Part {
  readonly state = {
    known: new PMap<string, Known>(),
    armed: false,
  };
  readonly handlers = {
    written: (_: Answer) => undefined,
    refresh: () => this.#refresh(),
    finish: () => this.#finish(),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #controller: string;

  constructor(actor: Actor, api: ApiClient, controller: string) {
    this.#actor = actor;
    this.#api = api;
    this.#controller = controller;
    actor.addPart('events', this);
  }

  onStart(): void {
    this.state.known.clear();
    this.state.armed = false;
  }

  record(r: SeriesReport): void {
    this.#arm();
    const ref = (o: ObjectReference | undefined) =>
      o ? `${o.kind} ${o.namespace}/${o.name} ${o.uid} ${o.resourceVersion}` : '';
    const key = `${r.type} ${r.action} ${r.reason} ${ref(r.regarding)} ${ref(r.related)}`;
    const { now } = this.#actor;
    const seen = this.state.known.get(key);
    if (!seen) {
      this.#create(key, r);
      return;
    }
    const count = seen.count === 0 ? 2 : seen.count + 1;
    const next = { ...seen, count, lastAt: now };
    this.state.known.set(key, next);
    if (count === 2) this.#write(next);
  }

  #create(key: string, r: SeriesReport): void {
    const { now } = this.#actor;
    const namespace = r.regarding.namespace ?? 'default';
    // Two within a microsecond have names of their own.
    const nanoseconds = (BigInt(now) * 1000n + BigInt(this.state.known.size % 1000)).toString(16);
    const name = `${r.regarding.name ?? ''}.${nanoseconds}`;
    this.state.known.set(key, { namespace, name, count: 0, lastAt: now });
    const event: KubeEvent = {
      kind: 'Event',
      apiVersion: 'v1',
      metadata: { name, namespace },
      involvedObject: r.regarding,
      reason: r.reason,
      message: r.note,
      source: {},
      type: r.type,
      eventTime: rfc3339Micro(now),
      action: r.action,
      ...(r.related ? { related: r.related } : {}),
      reportingComponent: this.#controller,
      reportingInstance: `${this.#controller}-${this.#actor.machine}`,
    };
    this.#api.create(`/api/v1/namespaces/${namespace}/events`, event, 'events.written', undefined);
  }

  #write(k: Known): void {
    const series = { count: k.count, lastObservedTime: rfc3339Micro(k.lastAt) };
    const path = `/api/v1/namespaces/${k.namespace}/events/${k.name}`;
    this.#api.strategicPatch(path, { series }, 'events.written', undefined);
  }

  #arm(): void {
    if (this.state.armed) return;
    this.state.armed = true;
    this.#actor.after(REFRESH_US, 'events.refresh', undefined);
    this.#actor.after(FINISH_US, 'events.finish', undefined);
  }

  #refresh(): void {
    this.#actor.after(REFRESH_US, 'events.refresh', undefined);
    this.state.known.forEach((k) => {
      if (k.count > 0) this.#write(k);
    });
  }

  #finish(): void {
    this.#actor.after(FINISH_US, 'events.finish', undefined);
    const before = this.#actor.now - FINISH_US;
    for (const key of this.state.known.keys()) {
      const k = this.state.known.get(key)!;
      if (k.lastAt >= before) continue;
      if (k.count > 0) this.#write(k);
      this.state.known.delete(key);
    }
  }
}
