import { canonicalBase64 } from '../../go/base64.ts';
import { parseRfc3339, rfc3339, rfc3339Micro } from '../../sim/rfc3339.ts';
import { canonicalQuantity, quantityError } from '../quantity.ts';
import { embeddedNames } from './embeddedNames.ts';
import type { Field, Struct } from './Field.ts';
import { goTimeError } from './goTime.ts';
import type { Plan, Slot } from './Plan.ts';
import { isZero, planOf, zeroOf } from './Plan.ts';

/** The result of decoding. */
export interface Decoded {
  /** The object in the struct's field order, without unknown fields. */
  readonly value: unknown;
  /** Paths of unknown fields, in order of their containing struct: `spec.containers[0].foo`. */
  readonly unknown: readonly string[];
  /** Go's text for the first value of a wrong type; undefined when all fit. */
  readonly error: string | undefined;
}

interface Context {
  readonly unknown: string[];
  error: string | undefined;
  /** The current path: fields, list indexes, and map keys (as one-element arrays). */
  readonly at: (string | number | readonly [string])[];
  /** True when decoding stopped at the error. */
  stopped: boolean;
  /** The structs along the current path. */
  readonly owners: Struct[];
  /** Whether empty lists and maps stay, as Go's decoder leaves them until they are stored. */
  readonly keepsEmpty: boolean;
  /** True when an empty one was kept, so that its container is not in stored form. */
  loose: boolean;
}

const DROP = Symbol('drop');

/** Decodes while tracking paths, so that errors can be reported with them. */
export function decodeWithPaths(s: Struct, input: unknown, keepsEmpty: boolean): Decoded {
  const c: Context = {
    unknown: [],
    error: undefined,
    stopped: false,
    at: [],
    owners: [],
    keepsEmpty,
    loose: false,
  };
  const value = decodeStruct(s, input, c, s);
  return { value: value === DROP ? {} : value, unknown: c.unknown, error: c.error };
}

/** `spec.containers[0].foo` */
function pathOf(c: Context): string {
  let out = '';
  for (const p of c.at) {
    if (typeof p === 'number') out += `[${p}]`;
    else out += `${out === '' ? '' : '.'}${typeof p === 'string' ? p : p[0]}`;
  }
  return out;
}

function kindOf(v: unknown): string {
  if (Array.isArray(v)) return 'array';
  if (typeof v === 'boolean') return 'bool';
  return typeof v;
}

/** Formats a Go type as errors print it. */
function goType(f: Field): string {
  if (f.go !== undefined) return f.go;
  switch (f.type) {
    case 'struct':
      return f.struct!().go;
    case 'list':
      return `[]${goType(f.of!)}`;
    case 'map':
      return f.of!.type === 'quantity' ? 'v1.ResourceList' : `map[string]${goType(f.of!)}`;
    case 'intOrString':
      return 'int32';
    case 'bytes':
      return '[]uint8';
    default:
      return f.type;
  }
}

/** Go's errors omit indexes and keys from the path. */
function mismatch(
  c: Context,
  v: unknown,
  owner: Struct,
  { type, own = false }: { readonly type: string; readonly own?: boolean | undefined },
): void {
  const integer = type.startsWith('int') && typeof v === 'number';
  const got = integer ? `number ${String(v)}` : kindOf(v);
  const name = owner.go.slice(owner.go.lastIndexOf('.') + 1);
  const dotted = c.at
    .filter((p) => typeof p === 'string')
    .flatMap((p, i) => [...embeddedNames(c.owners[i]!, p), p])
    .join('.');
  const text = `json: cannot unmarshal ${got} into Go struct field ${name}.${dotted} of type ${type}`;
  if (own) stop(c, text);
  else c.error ??= text;
}

/**
 * A custom unmarshaler's error stops decoding; of other errors the first is reported at the end.
 */
function stop(c: Context, error: string): void {
  if (c.stopped) return;
  c.error = error;
  c.stopped = true;
}

function decodeStruct(s: Struct, input: unknown, c: Context, owner: Struct): unknown {
  if (input === null || input === undefined) return DROP;
  if (typeof input !== 'object' || Array.isArray(input)) {
    mismatch(c, input, owner, { type: s.go });
    return DROP;
  }
  const plan = planOf(s);
  if ((input as object).constructor === plan.Form) return input;
  return decodeFields(s, plan, input as Record<string, unknown>, c);
}

/** Decodes fields in struct order; reports unknown ones in input order. */
function decodeFields(
  s: Struct,
  plan: Plan,
  from: Record<string, unknown>,
  c: Context,
): Record<string, unknown> {
  const found = new Map<Slot, unknown>();
  for (const name of Object.keys(from)) {
    const slot = plan.slots.get(name);
    c.at.push(name);
    c.owners.push(s);
    if (slot === undefined) c.unknown.push(pathOf(c));
    else {
      const value = decodeField(slot.field, from[name], c, s);
      if (value !== DROP && (slot.field.pointer || isKept(slot.field, value, c))) {
        found.set(slot, value);
      }
    }
    c.at.pop();
    c.owners.pop();
  }
  const out: Record<string, unknown> = c.loose ? {} : new plan.Form();
  for (const slot of plan.order) {
    if (found.has(slot)) out[slot.name] = found.get(slot);
    else if (slot.always) out[slot.name] = zeroOf(slot.field);
  }
  return out;
}

function isKept(f: Field, v: unknown, c: Context): boolean {
  if (!isZero(f, v)) return true;
  if (!c.keepsEmpty || (f.type !== 'list' && f.type !== 'map')) return false;
  c.loose = true;
  return true;
}

function decodeField(f: Field, v: unknown, c: Context, owner: Struct): unknown {
  if (v === null || v === undefined) return DROP;
  switch (f.type) {
    case 'struct':
      return decodeStruct(f.struct!(), v, c, owner);
    case 'list':
      if (!Array.isArray(v)) break;
      return decodeList(f, v, c, owner);
    case 'map':
      if (typeof v !== 'object' || Array.isArray(v)) break;
      return decodeMap(f, v as Record<string, unknown>, c, owner);
    default:
      return decodeScalar(f, v, c, owner);
  }
  mismatch(c, v, owner, { type: goType(f) });
  return DROP;
}

function decodeList(f: Field, v: readonly unknown[], c: Context, owner: Struct): unknown {
  const of = f.of!;
  let out: unknown[] | undefined;
  for (let i = 0; i < v.length; i++) {
    c.at.push(i);
    let item = decodeField(of, v[i], c, owner);
    c.at.pop();
    if (item === DROP) item = of.type === 'struct' ? {} : zeroOf(of);
    if (item !== v[i]) (out ??= v.slice())[i] = item;
  }
  return out ?? v;
}

function decodeMap(f: Field, v: Record<string, unknown>, c: Context, owner: Struct): unknown {
  const all = Object.keys(v);
  // A merged patch leaves removed keys as undefined.
  const keys = all.filter((k) => v[k] !== undefined);
  let same = keys.length === all.length;
  for (let i = 1; same && i < keys.length; i++) same = keys[i - 1]! < keys[i]!;
  const entries: [string, unknown][] = [];
  for (const k of same ? keys : keys.sort()) {
    c.at.push([k]);
    let item = decodeField(f.of!, v[k], c, owner);
    c.at.pop();
    if (item === DROP) item = f.of!.type === 'struct' ? {} : zeroOf(f.of!);
    if (item !== v[k]) same = false;
    entries.push([k, item]);
  }
  return same ? v : Object.fromEntries(entries);
}

const INT_MAX: Readonly<Record<string, number>> = { int32: 2_147_483_647, int64: 2 ** 63 };

const isInteger = (v: unknown, max: number): boolean =>
  typeof v === 'number' && Number.isInteger(v) && v <= max && v >= -max - 1;

function decodeScalar(f: Field, v: unknown, c: Context, owner: Struct): unknown {
  switch (f.type) {
    case 'any':
      return v;
    case 'string':
      if (typeof v === 'string') return v;
      break;
    case 'bool':
      if (typeof v === 'boolean') return v;
      break;
    case 'int32':
    case 'int64':
      if (isInteger(v, INT_MAX[f.type]!)) return v;
      break;
    case 'float64':
      if (typeof v === 'number') return v;
      break;
    case 'intOrString':
      if (typeof v === 'string') return v;
      if (isInteger(v, INT_MAX['int32']!)) return v;
      break;
    case 'quantity':
      return decodeQuantity(v, c);
    case 'time':
    case 'microTime':
      return decodeTime(f.type, v, c, owner);
    case 'bytes':
      return decodeBytes(v, c, owner);
  }
  mismatch(c, v, owner, { type: goType(f), own: f.type === 'intOrString' });
  return DROP;
}

function decodeQuantity(v: unknown, c: Context): unknown {
  const text = typeof v === 'string' || typeof v === 'number' ? String(v).trim() : '';
  const q = canonicalQuantity(text);
  if (q !== undefined) return q;
  stop(c, quantityError(text));
  return DROP;
}

function decodeTime(type: 'time' | 'microTime', v: unknown, c: Context, owner: Struct): unknown {
  if (typeof v !== 'string') {
    mismatch(c, v, owner, { type: 'string', own: true });
    return DROP;
  }
  const t = parseRfc3339(v);
  const micro = type === 'microTime';
  if (t !== undefined && (!micro || /\.\d{6}/.test(v))) return micro ? rfc3339Micro(t) : rfc3339(t);
  stop(c, goTimeError(v, micro));
  return DROP;
}

function decodeBytes(v: unknown, c: Context, owner: Struct): unknown {
  if (typeof v !== 'string') {
    mismatch(c, v, owner, { type: '[]uint8' });
    return DROP;
  }
  const bad = /[^A-Za-z0-9+/=\r\n]/.exec(v);
  const clean = v.replace(/[\r\n]/g, '');
  if (!bad && clean.length % 4 === 0 && /^[^=]*={0,2}$/.test(clean)) return canonicalBase64(clean);
  // After valid padding Go stops at the next character, and at misplaced padding itself.
  const padded = /^(?:[^=]{4})*(?:[^=]{2}=(?:=|$)|[^=]{3}=|[^=]{0,2}(?==))/.exec(clean)?.[0].length;
  const at = Math.min(bad?.index ?? Infinity, padded ?? Infinity);
  const end = clean.length - (clean.length % 4);
  c.error ??= `illegal base64 data at input byte ${at === Infinity ? end : at}`;
  return DROP;
}
