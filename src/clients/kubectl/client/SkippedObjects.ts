import type { Creator } from '../../../protocol/wouldCreate.ts';

/** The objects of operators that could not be applied to a cluster, which therefore knows nothing of them. */
export class SkippedObjects {
  readonly #byKey = new Map<string, Creator>();

  /** Each in its last version. */
  get all(): readonly Creator[] {
    return [...this.#byKey.values()];
  }

  add(rejected: readonly Creator[]): void {
    for (const { kind, namespace, name, products } of rejected)
      if (products)
        this.#byKey.set(`${kind}/${namespace}/${name}`, { kind, namespace, name, products });
  }

  clear(): void {
    this.#byKey.clear();
  }
}
