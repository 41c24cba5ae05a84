import type { Field, Struct } from './Field.ts';

/** How a struct's values are made. Derived from the struct. */
export interface Plan {
  /** Constructor of its values; it marks them as already decoded. */
  readonly Form: new () => Record<string, unknown>;
  readonly slots: ReadonlyMap<string, Slot>;
  /** Slots in the struct's order. */
  readonly order: readonly Slot[];
  /** The value of each slot when it is unset; undefined where it is then left out. */
  readonly unset: readonly unknown[];
  /** The first field of the last input. Inputs repeat their order, so this saves a lookup. */
  next: Slot | undefined;
}

/** One field of a struct, as decoding needs it. */
export interface Slot {
  readonly name: string;
  readonly at: number;
  readonly field: Field;
  readonly reader: Reader;
  /** True for a string, the most common type. */
  readonly text: boolean;
  /** True when a zero value is kept: for pointers, and for types without a zero value. */
  readonly kept: boolean;
  readonly always: boolean;
  /** The field that followed this one in the last input. */
  next: Slot | undefined;
}

/** Codes of value types: a switch over small numbers is one jump. */
export const CODES = {
  struct: 0,
  list: 1,
  map: 2,
  string: 3,
  bool: 4,
  int32: 5,
  int64: 6,
  float64: 7,
  intOrString: 8,
  quantity: 9,
  time: 10,
  microTime: 11,
  bytes: 12,
  any: 13,
} as const satisfies Record<Field['type'], number>;

/** How a value is read. */
export interface Reader {
  readonly code: number;
  /** Reader of the elements of a list or map. */
  readonly of: Reader | undefined;
  /** The plan of a struct; resolved on first use, because structs may reference each other. */
  plan: Plan | undefined;
  readonly field: Field;
}

/** Types that Go's encoder never omits: structs, including intOrString, and raw values. */
const WITHOUT_ZERO: ReadonlySet<Field['type']> = new Set(['struct', 'any', 'intOrString']);

const plans = new WeakMap<Struct, Plan>();
const zeros = new WeakMap<Field, unknown>();

function readerOf(field: Field): Reader {
  const of = field.of && readerOf(field.of);
  return { code: CODES[field.type], of, plan: undefined, field };
}

/** Returns the plan of a struct, made once. */
export function planOf(s: Struct): Plan {
  const known = plans.get(s);
  if (known) return known;
  const order = Object.keys(s.fields).map((name, at): Slot => {
    const field = s.fields[name]!;
    const pointer = field.pointer === true;
    const always = field.always === true || (field.required === true && !pointer);
    const kept = pointer || WITHOUT_ZERO.has(field.type);
    const text = field.type === 'string';
    return { name, at, field, reader: readerOf(field), text, kept, always, next: undefined };
  });
  const Form = function () {} as unknown as Plan['Form'];
  const slots = new Map(order.map((x) => [x.name, x]));
  const unset = order.map((x) => (x.always ? zeroOf(x.field) : undefined));
  const plan = { Form, slots, order, unset, next: undefined };
  plans.set(s, plan);
  return plan;
}

/** Whether Go's encoder omits a value in an `omitempty` field. */
export function isZero(f: Field, v: unknown): boolean {
  switch (f.type) {
    case 'list':
      return (v as unknown[]).length === 0;
    case 'map':
      for (const _ in v as object) return false;
      return true;
    case 'struct':
    case 'any':
    case 'intOrString':
      return false;
    default:
      return v === '' || v === 0 || v === false;
  }
}

/** Returns the printed value of an unset field without `omitempty`. */
export function zeroOf(f: Field): unknown {
  if (f.pointer) return null;
  switch (f.type) {
    case 'struct': {
      let zero = zeros.get(f);
      if (zero === undefined) zeros.set(f, (zero = formOf(planOf(f.struct!()))));
      return zero;
    }
    case 'string':
      return '';
    case 'bool':
      return false;
    case 'int32':
    case 'int64':
    case 'float64':
    case 'intOrString':
      return 0;
    case 'quantity':
      return '0';
    default:
      return null;
  }
}

/** Returns a decoded struct with the values of its slots, by default its zero value. */
export function formOf(plan: Plan, values = plan.unset): Record<string, unknown> {
  const out = new plan.Form();
  for (let i = 0; i < values.length; i++)
    if (values[i] !== undefined) out[plan.order[i]!.name] = values[i];
  return out;
}
