/** Leaves room for the suffixes of Pods and of other objects. */
const NAME_MAX = 48;

/** Gives out names that a Service may have, each once. */
export class Names {
  readonly #taken: Set<string>;

  constructor(reserved: readonly string[] = []) {
    this.#taken = new Set(reserved);
  }

  /** Returns a text as a valid name. */
  static valid(text: string): string {
    const name = text
      .toLowerCase()
      .replace(/[^a-z\d]+/g, '-')
      .replace(/^-/, '');
    return (/^[a-z]/.test(name) ? name : `app-${name}`).slice(0, NAME_MAX).replace(/-$/, '');
  }

  take(text: string): string {
    const base = Names.valid(text);
    let name = base;
    for (let n = 2; this.#taken.has(name); n++) name = `${base}-${n}`;
    this.#taken.add(name);
    return name;
  }
}
