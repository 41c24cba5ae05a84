import { sizeInMemory } from '../sim/sizeInMemory.ts';
import type { EtcdOp, EtcdRequest } from './EtcdApi.ts';

type Txn = Extract<EtcdRequest, { type: 'txn' }>;

/** Maximum size of a request. Models: etcd server/embed DefaultMaxRequestBytes */
const REQUEST_BYTES_MAX = 1.5 * 1024 * 1024;

/** Tag and length of a field. */
const FIELD = 3;

function utf8Length(text: string): number {
  let bytes = text.length;
  for (let i = 0; i < text.length; i++) {
    const c = text.charCodeAt(i);
    if (c > 0x7f) bytes += c > 0x7ff && (c < 0xd800 || c > 0xdfff) ? 2 : 1;
  }
  return bytes;
}

/** Estimates a value's size from its strings; on disk, field names are numbers. */
export function valueSize(value: unknown): number {
  if (typeof value === 'string') return utf8Length(value) + FIELD;
  if (typeof value !== 'object' || value === null) return FIELD;
  return Object.values(value).reduce<number>((sum, field) => sum + valueSize(field), FIELD);
}

function putSize(ops: readonly EtcdOp[], sizeOf: (value: unknown) => number): number {
  let sum = 0;
  for (const op of ops) if (op.op === 'put') sum += op.key.length + sizeOf(op.value);
  return sum;
}

/** Returns the memory that the values of a transaction take; 0 if it is `unmeasured`. */
export function writtenBytes(r: Txn): number {
  return r.unmeasured ? 0 : putSize(r.success, sizeInMemory);
}

/** Returns the bytes of a transaction that is too large; undefined for any other. */
export function excessiveSize(r: Txn, written: number): number | undefined {
  // UTF-8 has at most three bytes for each unit of a string, so few requests have to be read.
  if (3 * written <= REQUEST_BYTES_MAX) return undefined;
  const bytes = putSize(r.success, valueSize);
  return bytes > REQUEST_BYTES_MAX ? bytes : undefined;
}
