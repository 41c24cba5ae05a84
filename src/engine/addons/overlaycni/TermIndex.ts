/** Keys by their terms, which relate Pods and selections without a scan. */
export class TermIndex {
  readonly #keys = new Map<string, Set<string>>();
  readonly #terms = new Map<string, readonly string[]>();

  /** Replaces the terms of a key; without terms it is removed. */
  set(key: string, terms: readonly string[]): void {
    for (const term of this.#terms.get(key) ?? []) {
      const keys = this.#keys.get(term);
      if (keys?.delete(key) && keys.size === 0) this.#keys.delete(term);
    }
    for (const term of terms)
      this.#keys.set(term, (this.#keys.get(term) ?? new Set<string>()).add(key));
    if (terms.length > 0) this.#terms.set(key, terms);
    else this.#terms.delete(key);
  }

  /** Returns the keys that have any of the terms. */
  find(terms: readonly string[]): string[] {
    return [...new Set(terms.flatMap((term) => [...(this.#keys.get(term) ?? [])]))];
  }
}
