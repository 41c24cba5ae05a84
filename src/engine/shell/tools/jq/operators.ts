import { checkLength } from '../../limits.ts';
import type { Value } from './values.ts';
import { compare, described, isArray, isObject, refuse, toJson } from './values.ts';

const ZERO = 'because the divisor is zero';

function cannot(a: Value, b: Value, what: string): never {
  return refuse(a, `and ${described(b)} cannot be ${what}`);
}

function merged(a: Value, b: Value): Value {
  if (!isObject(a) || !isObject(b)) return b;
  const all = new Map(a);
  for (const [k, v] of b) all.set(k, merged(a.get(k) ?? null, v));
  return all;
}

const canonical = (v: Value): string => toJson(v, { indent: '', sorted: true });

/** The binary operators that evaluate both sides. */
export const OPERATORS: Readonly<Record<string, (a: Value, b: Value) => Value>> = {
  '+'(a, b) {
    if (a === null || b === null) return a ?? b;
    if (typeof a === 'number' && typeof b === 'number') return a + b;
    if (typeof a === 'string' && typeof b === 'string') return a + b;
    if (isArray(a) && isArray(b)) return [...a, ...b];
    return isObject(a) && isObject(b) ? new Map([...a, ...b]) : cannot(a, b, 'added');
  },
  '-'(a, b) {
    if (typeof a === 'number' && typeof b === 'number') return a - b;
    if (!isArray(a) || !isArray(b)) return cannot(a, b, 'subtracted');
    const removed = new Set(b.map(canonical));
    return a.filter((x) => !removed.has(canonical(x)));
  },
  '*'(a, b) {
    if (typeof a === 'number' && typeof b === 'number') return a * b;
    if (isObject(a) && isObject(b)) return merged(a, b);
    const [text, times] = typeof a === 'string' ? [a, b] : [b, a];
    if (typeof text !== 'string' || typeof times !== 'number') return cannot(a, b, 'multiplied');
    checkLength((text.length || 1) * times);
    return times < 0 ? null : text.repeat(times);
  },
  '/'(a, b) {
    if (typeof a === 'string' && typeof b === 'string') {
      return a === '' || b === '' ? Array.from(a) : a.split(b);
    }
    if (typeof a !== 'number' || typeof b !== 'number') return cannot(a, b, 'divided');
    return b === 0 ? cannot(a, b, `divided ${ZERO}`) : a / b;
  },
  '%'(a, b) {
    if (typeof a !== 'number' || typeof b !== 'number') return cannot(a, b, 'divided (remainder)');
    if (Math.trunc(b) === 0) return cannot(a, b, `divided (remainder) ${ZERO}`);
    return Math.trunc(a) % Math.trunc(b);
  },
  '==': (a, b) => compare(a, b) === 0,
  '!=': (a, b) => compare(a, b) !== 0,
  '<': (a, b) => compare(a, b) < 0,
  '<=': (a, b) => compare(a, b) <= 0,
  '>': (a, b) => compare(a, b) > 0,
  '>=': (a, b) => compare(a, b) >= 0,
};
