import { decode } from '../api/fields/decode.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { EtcdOp, EtcdRequest, KeyValue } from '../etcd/EtcdApi.ts';
import { decryptError, sealed, sealFor } from './encryption.ts';
import type { EtcdAnswer, EtcdClient } from './EtcdClient.ts';
import { BIND } from './procedures/bind.ts';
import { CHARGE } from './procedures/charge.ts';
import { CREATE } from './procedures/create.ts';
import { EVICT } from './procedures/evict.ts';
import { REMOVE } from './procedures/remove.ts';
import { REMOVE_COLLECTION } from './procedures/removeCollection.ts';
import { UPDATE } from './procedures/update.ts';
import { sealOf } from '../api/seal.ts';
import type { ApiCall, ApiResponse } from '../api/Request.ts';
import { requestInfo } from './requestInfo.ts';
import { serverError, storeError, warned } from './status.ts';
import {
  firstRead,
  storedObject,
  readForm,
  resourceOfKey,
  storedForm,
  storedKind,
} from './storage.ts';
import type { SimTime } from '../sim/time.ts';
import { SECOND } from '../sim/time.ts';
import type { Environment, Outcome, Procedure, Step, Task, Written } from './Task.ts';
import { SUSPENDED } from './webhooks/WebhookCall.ts';

const PROCEDURES: Readonly<Record<string, Procedure>> = {
  create: CREATE as Procedure,
  update: UPDATE as Procedure,
  remove: REMOVE as Procedure,
  removeCollection: REMOVE_COLLECTION as Procedure,
  bind: BIND as Procedure,
  charge: CHARGE as Procedure,
  evict: EVICT as Procedure,
};

/** A task whose transaction is under way. */
export interface Committing {
  readonly task: Task;
  readonly outcome: Extract<Outcome, { do: 'put' | 'delete' }>;
  /** The record that the outcome was computed on. */
  readonly old: KeyValue | undefined;
  /** The object to store. */
  readonly value?: KubeObject;
}

/** The current etcd lease for Events; they are deleted when it expires. */
export interface EventLease {
  readonly id: number;
  readonly ends: SimTime;
  /** Number of further Events that can use this lease. */
  readonly left: number;
}

export const NO_LEASE: EventLease = { id: 0, ends: 0, left: 0 };

/** `--event-ttl`, and the extra lease time that lets later Events share a lease. */
const EVENT_SECONDS = 3600;
const SHARED_SECONDS = 60;
const EVENTS_A_LEASE = 1000;

/** Dependencies of a transactor. */
interface Surroundings {
  readonly etcd: EtcdClient;
  readonly env: Environment;
  /** Part of the server's state. */
  readonly state: { eventLease: EventLease };
  /** Returns the watch cache's record of a key. */
  cached(key: string): KeyValue | undefined;
  reply(call: ApiCall, r: ApiResponse): void;
}

/**
 * Runs tasks against the store. A task is computed from the newest cached object and written if
 * that is still current; otherwise it is recomputed from the stored object. A rejection or no-op
 * based on a cached object is checked again with the stored one.
 * Models: apiserver pkg/storage/etcd3/store.go GuaranteedUpdate
 */
export class Transactor {
  readonly #in: Surroundings;

  constructor(surroundings: Surroundings) {
    this.#in = surroundings;
  }

  /** Starts a task. */
  run(task: Task): void {
    const known = this.#in.cached(task.key);
    const creates = task.procedure === 'create';
    if (task.dryRun || (!known && !creates)) this.#read(task);
    else this.#compute(task, known, false);
  }

  /** Runs the next task or sends the response. */
  follow(call: ApiCall, step: Step): void {
    if ('task' in step) this.run(step.task);
    else this.#in.reply(call, step.response);
  }

  #read(task: Task): void {
    this.#in.etcd.call({ type: 'range', key: task.key }, 'apiserver.afterRead', task);
  }

  afterRead({ response, data: task }: EtcdAnswer<Task>): void {
    if (response.type === 'range') this.#compute(task, response.kvs[0], true);
    else this.#in.reply(task.call, storeError(response));
  }

  /** `earlier` are the warnings of an attempt on an outdated object, which stay in the response. */
  #compute(
    task: Task,
    old: KeyValue | undefined,
    fresh: boolean,
    earlier?: readonly string[],
  ): void {
    const computed = outcomeOf(task, old, this.#in.env);
    const outcome = earlier?.length ? withWarnings(computed, earlier) : computed;
    if (outcome.do === 'next') this.run(outcome.task);
    else if (outcome.do === 'answer') {
      const suspended = outcome.response.code === SUSPENDED;
      if (fresh || suspended || (!old && task.procedure !== 'create')) {
        this.#in.reply(task.call, outcome.response);
      } else this.#read(task);
    } else {
      const settled = inForm(task.key, outcome);
      if (task.dryRun) this.#pretend({ task, outcome: settled, old });
      else this.commit(task, settled, old);
    }
  }

  /** Writes an outcome if `old` is still the stored record. */
  commit(task: Task, outcome: Committing['outcome'], old: KeyValue | undefined): void {
    // The stored string compares faster than an equal one.
    const { key } = old ?? task;
    const seal = sealFor(key, this.#in.env.settings);
    const value = outcome.do === 'put' ? sealed(storedForm(outcome.object, old), seal) : undefined;
    const expires = value !== undefined && resourceOfKey(key) === 'events';
    if (expires && !this.#leased()) {
      const grant = { type: 'leaseGrant', ttlSeconds: EVENT_SECONDS + SHARED_SECONDS } as const;
      this.#in.etcd.call(grant, 'apiserver.afterGrant', { task, outcome, old });
      return;
    }
    let op: EtcdOp = value ? { op: 'put', key, value } : { op: 'delete', key };
    if (expires) op = { op: 'put', key, value, lease: this.#in.state.eventLease.id };
    const { also } = outcome;
    const when = outcome.do === 'put' ? outcome.when : undefined;
    const same = { key, target: 'modRevision', op: '=', value: old?.modRevision ?? 0 } as const;
    const request: EtcdRequest = {
      type: 'txn',
      compare: when ? [same, ...when] : [same],
      success: also ? [op, ...also] : [op],
      failure: [{ op: 'range', key }],
      unmeasured: isRoutine(task.call),
    };
    const data: Committing = value ? { task, outcome, old, value } : { task, outcome, old };
    this.#in.env.witness?.(task.call, { step: 'sent', procedure: task.procedure, key, request });
    this.#in.etcd.call(request, 'apiserver.afterCommit', data);
  }

  /** Reserves a slot in the current lease, if the lease lasts for a whole Event TTL. */
  #leased(): boolean {
    const { state, env } = this.#in;
    const { id, ends, left } = state.eventLease;
    if (left === 0 || ends < env.now + EVENT_SECONDS * SECOND) return false;
    state.eventLease = { id, ends, left: left - 1 };
    return true;
  }

  afterGrant({ response, data }: EtcdAnswer<Committing>): void {
    const { task, outcome, old } = data;
    if (response.type !== 'lease') {
      this.#in.reply(task.call, storeError(response));
      return;
    }
    const { lease: id, ttlSeconds } = response;
    const ends = this.#in.env.now + ttlSeconds * SECOND;
    this.#in.state.eventLease = { id, ends, left: EVENTS_A_LEASE };
    this.commit(task, outcome, old);
  }

  afterCommit({ response, data }: EtcdAnswer<Committing>): void {
    const { task } = data;
    if (response.type !== 'txn') {
      this.#in.reply(task.call, storeError(response));
    } else if (response.succeeded) {
      const { value } = data;
      const { revision } = response;
      this.#done(data, value ? firstRead(value, revision) : removedForm(data, revision));
    } else {
      const found = response.results[0];
      this.#compute(
        task,
        found?.op === 'range' ? found.kvs[0] : undefined,
        true,
        data.outcome.warnings,
      );
    }
  }

  /** Responds as if the object had been written (dry run). */
  #pretend(c: Committing): void {
    const { outcome, old } = c;
    if (outcome.do === 'delete') this.#done(c, outcome.instead ?? storedObject(old!));
    else
      this.#done(c, old ? readForm(storedForm(outcome.object), old.modRevision) : outcome.object);
  }

  #done(c: Committing, object: KubeObject): void {
    const { task, outcome, old } = c;
    const result: Written = {
      object,
      removed: outcome.do === 'delete',
      created: old === undefined,
      warnings: outcome.warnings ?? [],
    };
    const procedure = PROCEDURES[task.procedure]!;
    this.follow(task.call, procedure.done(task as never, result, this.#in.env));
  }
}

/**
 * Returns whether an unchanged object would be stored as other bytes: another key has encrypted it,
 * or it is a new claim, which upstream stores without the phase that every read adds as a default.
 */
function isStoredDifferently(old: KeyValue, env: Environment): boolean {
  if (old.version === 1 && storedObject(old).kind === 'PersistentVolumeClaim') return true;
  return sealOf(old.value) !== sealFor(old.key, env.settings);
}

function withWarnings(outcome: Outcome, earlier: readonly string[]): Outcome {
  if (outcome.do === 'next') return outcome;
  if (outcome.do === 'answer') return { ...outcome, response: warned(outcome.response, earlier) };
  return { ...outcome, warnings: [...new Set([...earlier, ...(outcome.warnings ?? [])])] };
}

function outcomeOf(task: Task, old: KeyValue | undefined, env: Environment): Outcome {
  const error = old && task.procedure !== 'create' && decryptError(old, env.settings);
  if (error) return { do: 'answer', response: serverError(error) };
  const outcome = PROCEDURES[task.procedure]!.compute(task as never, old && storedObject(old), env);
  const isSame =
    task.procedure === 'update' && outcome.do === 'answer' && outcome.response.code === 200;
  return isSame && old && isStoredDifferently(old, env)
    ? { do: 'put', object: storedObject(old), warnings: outcome.warnings }
    : outcome;
}

/** Whether a simulated component writes a status, Binding, Event or Lease: a few bytes more. */
function isRoutine({ request }: ApiCall): boolean {
  if (typeof request.body === 'string' || !request.user?.username.startsWith('system:'))
    return false;
  const { resource, subresource } = requestInfo(request.path);
  return subresource !== '' || resource === 'events' || resource === 'leases';
}

/**
 * Normalizes the object to write: fields in order, always-printed fields present. Skips parts that
 * are already normalized.
 */
function inForm(key: string, outcome: Committing['outcome']): Committing['outcome'] {
  const given = outcome.do === 'put' ? outcome.object : outcome.instead;
  const kind = given && storedKind(resourceOfKey(key));
  if (!kind) return outcome;
  const object = decode(kind.fields, given).value as KubeObject;
  if (object === given) return outcome;
  return outcome.do === 'put' ? { ...outcome, object } : { ...outcome, instead: object };
}

/** Returns a removed object for the response: its last state, at the deletion's revision. */
function removedForm({ outcome, old }: Committing, revision: number): KubeObject {
  if (outcome.do === 'delete' && outcome.instead) return outcome.instead;
  return readForm(old!.value as KubeObject, revision);
}
