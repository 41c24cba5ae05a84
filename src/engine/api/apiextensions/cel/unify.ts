import type { CelType } from './CelType.ts';
import { DYN, sameType } from './CelType.ts';

/** The types bound to type parameters. */
export type Bindings = ReadonlyMap<string, CelType>;

const NULLABLE = new Set(['timestamp', 'duration', 'null']);

function isOpen(t: CelType): boolean {
  return t.kind === 'dyn' || t.kind === 'error';
}

/** A type with its parameters replaced; unbound ones become `dyn` when `closed`. */
export function substitute(bound: Bindings, t: CelType, closed = false): CelType {
  if (t.kind === 'param') {
    const known = bound.get(t.name);
    if (known) return substitute(bound, known, closed);
    return closed ? DYN : t;
  }
  if (t.of.length === 0) return t;
  return { ...t, of: t.of.map((x) => substitute(bound, x, closed)) };
}

/** Whether a type is as general as another, or more so. */
function isWider(x: CelType, y: CelType): boolean {
  if (x.kind === 'dyn' || x.kind === 'param') return true;
  if (y.kind === 'dyn' || y.kind === 'param') return false;
  if (x.kind !== y.kind || x.name !== y.name) return false;
  if (x.name === 'type') return true;
  return x.of.length === y.of.length && x.of.every((t, i) => isWider(t, y.of[i]!));
}

/** Returns the more general of two types that agree. */
export function wider(x: CelType, y: CelType): CelType {
  return isWider(x, y) ? x : y;
}

/** Unifies types and stores the resulting bindings of their parameters. */
export class Unifier {
  #bound = new Map<string, CelType>();

  get bound(): Bindings {
    return this.#bound;
  }

  /** Whether the types unify pairwise; if not, the bindings stay unchanged. */
  agree(xs: readonly CelType[], ys: readonly CelType[]): boolean {
    const before = new Map(this.#bound);
    if (xs.length === ys.length && xs.every((x, i) => this.#fits(x, ys[i]!))) return true;
    this.#bound = before;
    return false;
  }

  /** Whether a type occurs in another, whose parameters may be bound. */
  #occurs(name: string, t: CelType): boolean {
    if (t.kind === 'param') {
      if (t.name === name) return true;
      const known = this.#bound.get(t.name);
      return known !== undefined && this.#occurs(name, known);
    }
    return t.of.some((x) => this.#occurs(name, x));
  }

  /** Whether a parameter can be bound to a type; `known` is true when it was already bound. */
  #binds(parameter: CelType, t: CelType): { valid: boolean; known: boolean } {
    if (sameType(parameter, t)) return { valid: true, known: true };
    const known = this.#bound.get(parameter.name);
    if (known) {
      if (sameType(known, t)) return { valid: true, known: true };
      if (!this.#fits(t, known)) return { valid: false, known: true };
      const both = wider(t, known);
      if (!this.#occurs(parameter.name, both)) this.#bound.set(parameter.name, both);
      return { valid: true, known: true };
    }
    if (this.#occurs(parameter.name, t)) return { valid: false, known: false };
    this.#bound.set(parameter.name, t);
    return { valid: true, known: false };
  }

  /** Models: cel-go checker/types.go internalIsAssignable */
  #fits(x: CelType, y: CelType): boolean {
    if (y.kind === 'param') {
      const { valid, known } = this.#binds(y, x);
      if (valid) return true;
      if (known) return false;
    }
    if (x.kind === 'param') return this.#binds(x, y).valid;
    if (isOpen(x) || isOpen(y)) return true;
    if (x.name === 'null' || y.name === 'null') {
      const other = x.name === 'null' ? y : x;
      return other.kind !== 'simple' || NULLABLE.has(other.name);
    }
    if (x.kind !== y.kind || x.name !== y.name) return false;
    if (x.name === 'type') return true;
    return x.of.length === y.of.length && x.of.every((t, i) => this.#fits(t, y.of[i]!));
  }
}
