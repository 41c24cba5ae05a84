import type { EtcdOp, EtcdRequest } from './EtcdApi.ts';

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

/**
 * Estimates a value's size from its strings; on disk, field names are numbers. Without `exact` it
 * returns an upper bound, for which no character is read.
 */
export function valueSize(value: unknown, exact = true): number {
  if (typeof value === 'string') return (exact ? utf8Length(value) : 3 * value.length) + FIELD;
  if (typeof value !== 'object' || value === null) return FIELD;
  const fields = value as Readonly<Record<string, unknown>>;
  let sum = FIELD;
  if (Array.isArray(value)) for (const v of value) sum += valueSize(v, exact);
  else {
    for (const k in fields) {
      const v = fields[k];
      sum += !exact && typeof v === 'string' ? 3 * v.length + FIELD : valueSize(v, exact);
    }
  }
  return sum;
}

function putSize(ops: readonly EtcdOp[], exact: boolean): number {
  let sum = 0;
  for (const op of ops) if (op.op === 'put') sum += op.key.length + valueSize(op.value, exact);
  return sum;
}

/** Returns the bytes of a transaction that is too large; undefined for any other. */
export function excessiveSize(r: Extract<EtcdRequest, { type: 'txn' }>): number | undefined {
  if (r.unmeasured || putSize(r.success, false) <= REQUEST_BYTES_MAX) return undefined;
  const bytes = putSize(r.success, true);
  return bytes > REQUEST_BYTES_MAX ? bytes : undefined;
}
