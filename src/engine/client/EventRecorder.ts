import type { KubeEvent } from '../api/core/event/fields.ts';
import type { ObjectReference } from '../api/core/references.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import { rfc3339 } from '../sim/rfc3339.ts';
import type { DataOf, PartName, StepsOf } from '../sim/Steps.ts';
import { MINUTE, SECOND } from '../sim/time.ts';
import type { Answer, AnswerStep } from './ApiClient.ts';

/** Rate limit per source, type and object: a burst of 25, then one in 300 s. Others are dropped. */
const BURST = 25;
const REFILL_US = 300 * SECOND;

/** Similar events (all but the message equal) within this time are combined from the tenth on. */
const AGGREGATE_US = 10 * MINUTE;
const AGGREGATE_MAX = 10;

interface Spam {
  readonly tokens: number;
  readonly at: number;
}

interface Similar {
  readonly messages: readonly string[];
  readonly at: number;
}

interface Seen {
  readonly name: string;
  readonly count: number;
  readonly first: string;
  /** True once it has passed the rate limit. */
  readonly written: boolean;
}

/** The destination of events: an `ApiClient`, or one with an identity and limits of its own. */
export interface EventSink {
  create<K extends AnswerStep>(path: string, body: unknown, then: K, data: DataOf<K>): unknown;
  patch<K extends AnswerStep>(path: string, body: unknown, then: K, data: DataOf<K>): unknown;
}

/** An event as a component reports it. */
export interface Report {
  readonly about: ObjectReference;
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  readonly message: string;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<PartName<'eventRecorder'>, EventRecorder> {}
}

/**
 * Writes core/v1 Events with client-go's correlation: a repetition raises the count of the first,
 * similar ones are combined, floods are cut. Models: client-go tools/record (events_cache.go)
 */
export class EventRecorder implements Part {
  readonly state = {
    spam: new PMap<string, Spam>(),
    similar: new PMap<string, Similar>(),
    seen: new PMap<string, Seen>(),
    /** Time of the newest event's name, and how many before it had the same. */
    named: 0,
    sameTime: 0,
  };
  readonly handlers = { written: (_: Answer) => undefined };
  readonly #actor: Actor;
  readonly #api: EventSink;
  readonly #component: string;
  readonly #part: PartName<'eventRecorder'>;

  /** `component` is the source (`kubelet`, `replicaset-controller`); `name` the part's name. */
  constructor(actor: Actor, name: string, api: EventSink, component: string) {
    this.#actor = actor;
    this.#api = api;
    this.#component = component;
    this.#part = actor.addNamedPart(name, this);
  }

  onStart(): void {
    this.state.spam.clear();
    this.state.similar.clear();
    this.state.seen.clear();
  }

  /** Aggregates, counts, and only then rate-limits an event. Models: EventCorrelate */
  record(r: Report): void {
    const source = `${this.#component} ${r.about.uid ?? ''} ${r.about.name ?? ''} ${r.type}`;
    const group = `${source} ${r.reason}`;
    const message = this.#combined(group, r.message);
    const combined = message !== r.message;
    const key = combined ? group : `${group} ${r.about.fieldPath ?? ''} ${r.message}`;
    const old = this.state.seen.get(key);
    const stamp = rfc3339(this.#actor.now);
    const passes = this.#passes(source);
    const seen: Seen = {
      name: old?.name ?? this.#name(r),
      count: (old?.count ?? 0) + 1,
      first: old?.first ?? stamp,
      written: passes || (old?.written ?? false),
    };
    this.state.seen.set(key, seen);
    if (!passes) return;
    if (old?.written) this.#again(seen, message, r.about.namespace ?? 'default');
    else this.#create(seen, r, message);
  }

  #name(r: Report): string {
    return `${r.about.name ?? ''}.${this.#stamp(this.#actor.now)}`;
  }

  #passes(source: string): boolean {
    const { now } = this.#actor;
    const old = this.state.spam.get(source) ?? { tokens: BURST, at: now };
    const tokens = Math.min(BURST, old.tokens + (now - old.at) / REFILL_US);
    if (tokens < 1) return false;
    this.state.spam.set(source, { tokens: tokens - 1, at: now });
    return true;
  }

  #combined(group: string, message: string): string {
    const { now } = this.#actor;
    const old = this.state.similar.get(group);
    const fresh = !old || now - old.at > AGGREGATE_US;
    const messages = fresh
      ? [message]
      : old.messages.includes(message)
        ? old.messages
        : [...old.messages, message];
    const most = AGGREGATE_MAX - 1;
    const kept = messages.length > most ? messages.slice(-most) : messages;
    this.state.similar.set(group, { messages: kept, at: now });
    return messages.length < AGGREGATE_MAX ? message : `(combined from similar events): ${message}`;
  }

  #create(seen: Seen, r: Report, message: string): void {
    const namespace = r.about.namespace ?? 'default';
    const { name, count, first } = seen;
    const host = this.#component === 'kubelet' ? { host: this.#actor.machine } : {};
    const event: KubeEvent = {
      kind: 'Event',
      apiVersion: 'v1',
      metadata: { name, namespace },
      involvedObject: r.about,
      reason: r.reason,
      message,
      source: { component: this.#component, ...host },
      firstTimestamp: first,
      lastTimestamp: rfc3339(this.#actor.now),
      count,
      type: r.type,
      reportingComponent: this.#component,
      reportingInstance: this.#component === 'kubelet' ? this.#actor.machine : '',
    };
    this.#api.create(
      `/api/v1/namespaces/${namespace}/events`,
      event,
      `${this.#part}.written`,
      undefined,
    );
  }

  /** Nanoseconds in hexadecimal, as upstream names Events; never twice the same. */
  #stamp(now: number): string {
    const s = this.state;
    s.sameTime = s.named === now ? s.sameTime + 1 : 0;
    s.named = now;
    return (BigInt(now) * 1000n + BigInt(s.sameTime)).toString(16);
  }

  #again({ name, count }: Seen, message: string, namespace: string): void {
    const path = `/api/v1/namespaces/${namespace}/events/${name}`;
    const patch = { count, lastTimestamp: rfc3339(this.#actor.now), message };
    this.#api.patch(path, patch, `${this.#part}.written`, undefined);
  }
}
