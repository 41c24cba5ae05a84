/** Work on the editor's files that an action has begun, and that the next action must not overtake. */
class Awaited {
  readonly #open = new Set<Promise<unknown>>();

  get isOpen(): boolean {
    return this.#open.size > 0;
  }

  /** Counts the work until it has succeeded or failed, and returns it. */
  add<T>(work: Promise<T>): Promise<T> {
    const counted = work.finally(() => this.#open.delete(counted));
    this.#open.add(counted);
    return counted;
  }

  async ended(): Promise<void> {
    while (this.isOpen) await Promise.allSettled(this.#open);
  }
}

/** The texts that are on their way into the editor: a template, a drop, a pasted link. */
export const awaitedTexts = new Awaited();

/** The names that pasted files are about to get. */
export const awaitedNames = new Awaited();

/** Resolves when the editor has every file that was asked for, with its name. */
export async function untilFilesSettle(): Promise<void> {
  await Promise.all([awaitedTexts.ended(), awaitedNames.ended()]);
}
