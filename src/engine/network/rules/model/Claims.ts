/** One Service's claim on a kernel object. */
interface Claim<T> {
  readonly by: string;
  readonly value: T;
  /** The claim before this one in name order. */
  readonly before: Claim<T> | undefined;
}

function without<T>(c: Claim<T> | undefined, by: string): Claim<T> | undefined {
  if (!c) return undefined;
  return c.by === by ? c.before : { ...c, before: without(c.before, by) };
}

function added<T>(c: Claim<T> | undefined, by: string, value: T): Claim<T> {
  if (!c || c.by < by) return { by, value, before: c };
  return { ...c, before: added(c.before, by, value) };
}

/**
 * Tracks which Services need each kernel object. Services may share an address, port or endpoint,
 * and the object stays until its last claim is removed. Upstream scans all Services instead.
 */
export class Claims<T> {
  /** By object: the last claim in name order. */
  readonly #claims = new Map<string, Claim<T>>();

  /** Returns the value of the last claim in name order, or undefined without claims. */
  get(key: string): T | undefined {
    return this.#claims.get(key)?.value;
  }

  /** Sets a Service's claim. */
  set(key: string, by: string, value: T): void {
    const old = this.#claims.get(key);
    this.#claims.set(key, added(old && without(old, by), by, value));
  }

  /** Removes a Service's claim. */
  remove(key: string, by: string): void {
    const left = without(this.#claims.get(key), by);
    if (left) this.#claims.set(key, left);
    else this.#claims.delete(key);
  }

  /** Returns all claimed objects in key order. */
  values(): readonly T[] {
    return [...this.#claims.keys()].sort().map((key) => this.#claims.get(key)!.value);
  }
}
