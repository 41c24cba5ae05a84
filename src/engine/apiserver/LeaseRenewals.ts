import type { Lease } from '../api/coordination/lease/fields.ts';
import { LEASE } from '../api/coordination/lease/lease.ts';
import { decode } from '../api/fields/decode.ts';
import { sharing } from '../sim/sharing.ts';
import { admissionWarnings, admit, validateAdmission } from './admission/chain.ts';
import { attributes } from './procedures/writing.ts';
import type { ApiCall } from '../api/Request.ts';
import { contextOf } from './RequestContext.ts';
import type { RequestInfo } from './requestInfo.ts';
import { storageKey, storedObject } from './storage.ts';
import type { Environment } from './Task.ts';
import type { Transactor } from './Transactor.ts';
import type { WatchCache } from './WatchCache.ts';

const warnings: readonly string[] = [];

/** The stored key of each path. V8 compares the stored string faster than an equal one. */
const keys = new WeakMap<RequestInfo, string>();

/**
 * Commits a component's renewal of a Lease, which is nearly every write of an idle cluster. All its
 * fields but `renewTime` are those of the stored object, so defaults and validation are not repeated.
 */
export class LeaseRenewals {
  readonly #cache: WatchCache;
  readonly #env: Environment;
  readonly #transactor: Transactor;

  constructor(cache: WatchCache, env: Environment, transactor: Transactor) {
    this.#cache = cache;
    this.#env = env;
    this.#transactor = transactor;
  }

  /** Returns false when an authorized call needs the general path. */
  commit(call: ApiCall, info: RequestInfo): boolean {
    if (info.kind !== LEASE || info.subresource !== '' || !sharing.on) return false;
    const { method, query, body } = call.request;
    if (method !== 'PUT' || query || !body) return false;
    const known = keys.get(info);
    const record = this.#cache.record(known ?? storageKey(LEASE, info.namespace, info.name));
    if (!record) return false;
    if (!known) keys.set(info, record.key);
    const old = storedObject(record) as Lease;
    const object = body as Lease;
    if (!isRenewal(object, old) || !this.#isAdmittedAsItIs(call, object, old)) return false;
    const data = { object, warnings };
    const task = { call, procedure: 'update', key: record.key, data, dryRun: false };
    this.#transactor.commit(task, { do: 'put', object, warnings }, record);
    return true;
  }

  #isAdmittedAsItIs(call: ApiCall, object: Lease, old: Lease): boolean {
    const a = attributes(contextOf(call), 'UPDATE', object, { old, dryRun: false });
    const admitted = admit(a, this.#env);
    return (
      'object' in admitted &&
      admitted.object === object &&
      !validateAdmission(a, this.#env) &&
      admissionWarnings(a, this.#env).length === 0
    );
  }
}

/** Only a simulated process can send the very metadata object that is stored. */
function isRenewal(lease: Lease, old: Lease): boolean {
  const { metadata, spec } = lease;
  const was = old.spec;
  if (!metadata || metadata !== old.metadata || !spec || !was) return false;
  return (
    metadata.managedFields === undefined &&
    metadata.deletionTimestamp === undefined &&
    spec.renewTime !== was.renewTime &&
    spec.holderIdentity === was.holderIdentity &&
    spec.leaseDurationSeconds === was.leaseDurationSeconds &&
    spec.acquireTime === was.acquireTime &&
    spec.leaseTransitions === was.leaseTransitions &&
    (spec.strategy ?? spec.preferredHolder) === undefined &&
    decode(LEASE.fields, lease).value === lease
  );
}
