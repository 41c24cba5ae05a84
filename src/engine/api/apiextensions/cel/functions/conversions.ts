import { decodeUtf8, encodeUtf8 } from '../bytes.ts';
import { CelError } from '../CelError.ts';
import type { CelValue } from '../CelValue.ts';
import {
  CelDuration,
  CelOpaque,
  CelTimestamp,
  CelTypeValue,
  CelUint,
  numberOf,
  runtimeName,
  typeNameOf,
} from '../CelValue.ts';
import { celInt, celUint } from './numbers.ts';
import { celTimestamp, durationText, readDuration, readTimestamp, timestampText } from './times.ts';

const NAMES =
  'bool bytes double google.protobuf.Duration google.protobuf.Timestamp int list map null_type string type uint';

/** The values of type names. */
export const TYPE_VALUES: ReadonlyMap<string, CelValue> = new Map(
  NAMES.split(' ').map((name) => [name, new CelTypeValue(name)]),
);

function cannot(to: string): CelError {
  return new CelError(`type conversion error from 'string' to '${to}'`);
}

const INT = /^[+-]?\d+$/;
const FLOAT = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?$/;
const SPECIAL: Readonly<Record<string, number>> = { inf: Infinity, infinity: Infinity, nan: NaN };

function readDouble(text: string): number {
  const [, sign = '', word = ''] = /^([+-]?)([A-Za-z]+)$/.exec(text) ?? [];
  const special = SPECIAL[word.toLowerCase()];
  if (special !== undefined) return sign === '-' ? -special : special;
  if (!FLOAT.test(text)) throw cannot('double');
  return Number(text);
}

/** Truncates towards zero; a value beyond 64 bits is an error. */
function whole(v: number, of: string): bigint {
  if (!Number.isFinite(v)) throw new CelError(`${of} overflow`);
  return BigInt(Math.trunc(v));
}

function toInt(v: CelValue): bigint {
  if (typeof v === 'string') {
    const n = INT.test(v) ? BigInt(v.replace(/^\+/, '')) : undefined;
    if (n === undefined || n >= 2n ** 63n || n < -(2n ** 63n)) throw cannot('int');
    return n;
  }
  if (v instanceof CelTimestamp)
    return v.ns / 1_000_000_000n - (v.ns % 1_000_000_000n < 0n ? 1n : 0n);
  if (v instanceof CelDuration) return v.ns;
  const n = numberOf(v)!;
  return celInt(typeof n === 'number' ? whole(n, 'integer') : n);
}

function toUint(v: CelValue): CelUint {
  if (typeof v === 'string') {
    if (!/^\d+$/.test(v) || BigInt(v) >= 2n ** 64n) throw cannot('uint');
    return new CelUint(BigInt(v));
  }
  const n = numberOf(v)!;
  return celUint(typeof n === 'number' ? whole(n, 'unsigned integer') : n);
}

/** Formats as Go's `%g` does: large and small numbers get a two-digit exponent. */
export function doubleText(v: number): string {
  if (!Number.isFinite(v)) return Number.isNaN(v) ? 'NaN' : v > 0 ? '+Inf' : '-Inf';
  if (Object.is(v, -0)) return '-0';
  const [digits = '', exponent = '0'] = v.toExponential().split('e');
  const e = Number(exponent);
  if (e >= -4 && e < 6) return String(v);
  const size = String(Math.abs(e)).padStart(2, '0');
  return `${digits}e${e < 0 ? '-' : '+'}${size}`;
}

function toText(v: CelValue): string {
  if (typeof v === 'number') return doubleText(v);
  if (v instanceof CelTimestamp) return timestampText(v);
  if (v instanceof CelDuration) return durationText(v);
  if (v instanceof CelOpaque) return v.text;
  if (v instanceof Uint8Array) {
    const text = decodeUtf8(v);
    if (text !== undefined) return text;
    throw new CelError('invalid UTF-8 in bytes, cannot convert to string');
  }
  return String(v instanceof CelUint ? v.value : (v as string | bigint | boolean));
}

const TRUE = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);
const FALSE = new Set(['0', 'f', 'F', 'false', 'FALSE', 'False']);

function toBool(v: boolean | string): boolean {
  if (typeof v === 'boolean') return v;
  if (!TRUE.has(v) && !FALSE.has(v)) throw cannot('bool');
  return TRUE.has(v);
}

function toTimestamp(v: CelTimestamp | bigint | string): CelTimestamp {
  if (v instanceof CelTimestamp) return v;
  if (typeof v === 'bigint') return celTimestamp(v * 1_000_000_000n);
  const t = readTimestamp(v);
  if (!t) throw cannot('google.protobuf.Timestamp');
  return t;
}

function toDuration(v: CelDuration | bigint | string): CelDuration {
  if (v instanceof CelDuration) return v;
  const d = typeof v === 'bigint' ? new CelDuration(v) : readDuration(v);
  if (!d) throw cannot('google.protobuf.Duration');
  return d;
}

export const CONVERSIONS = {
  bool: toBool,
  bytes: (v: Uint8Array | string) => (typeof v === 'string' ? encodeUtf8(v) : v),
  double: (v: CelValue) => (typeof v === 'string' ? readDouble(v) : Number(numberOf(v))),
  duration: toDuration,
  dyn: (v: CelValue) => v,
  int: toInt,
  string: toText,
  timestamp: toTimestamp,
  type: (v: CelValue) => new CelTypeValue(runtimeName(typeNameOf(v))),
  uint: toUint,
};
