import type { EtcdRequest } from './EtcdApi.ts';

/** Maximum size of a request. Models: etcd server/embed DefaultMaxRequestBytes */
export const REQUEST_BYTES_MAX = 1.5 * 1024 * 1024;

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
  let sum = FIELD;
  if (Array.isArray(value)) for (const v of value) sum += valueSize(v);
  else for (const k in value) sum += valueSize((value as Readonly<Record<string, unknown>>)[k]);
  return sum;
}

/** Returns the bytes that a transaction stores; 0 for other requests. */
export function requestSize(r: EtcdRequest): number {
  if (r.type !== 'txn') return 0;
  let sum = 0;
  for (const op of r.success) if (op.op === 'put') sum += op.key.length + valueSize(op.value);
  return sum;
}
