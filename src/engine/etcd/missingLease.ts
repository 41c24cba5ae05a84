import type { PMap } from '../sim/PMap.ts';
import type { EtcdOp, EtcdRequest } from './EtcdApi.ts';

/** Whether a transaction would put a key under a lease that does not exist. */
export function missingLease(
  r: Extract<EtcdRequest, { type: 'txn' }>,
  leases: PMap<number, unknown>,
): boolean {
  const lacks = (op: EtcdOp): boolean => op.op === 'put' && !!op.lease && !leases.has(op.lease);
  return r.success.some(lacks) || r.failure.some(lacks);
}
