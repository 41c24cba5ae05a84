import type { PMap } from '../sim/PMap.ts';
import type { EtcdOp, EtcdRequest } from './EtcdApi.ts';

/** Whether a transaction would put a key under a lease that does not exist. */
export function missingLease(
  r: Extract<EtcdRequest, { type: 'txn' }>,
  leases: PMap<number, unknown>,
): boolean {
  for (const op of r.success) if (lacksLease(op, leases)) return true;
  for (const op of r.failure) if (lacksLease(op, leases)) return true;
  return false;
}

function lacksLease(op: EtcdOp, leases: PMap<number, unknown>): boolean {
  return op.op === 'put' && (op.lease ?? 0) !== 0 && !leases.has(op.lease!);
}
