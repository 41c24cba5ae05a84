/** An entry of the browser's history. */
export interface HistoryEntry {
  readonly href: string;
  readonly state: unknown;
}

/** Replaces `history`. Happy DOM's is lost with its window, and its `replaceState` drops the entries ahead. */
export class TabHistory {
  readonly #own = window.history;
  readonly #entries: HistoryEntry[];
  #index: number;

  constructor(entries: readonly HistoryEntry[], index: number) {
    this.#entries = [...entries];
    this.#index = index;
  }

  get state(): unknown {
    return this.save().entries[this.#index]!.state;
  }

  get length(): number {
    return this.save().entries.length;
  }

  /** Returns the entries, and the index of the current one. */
  save(): { readonly entries: readonly HistoryEntry[]; readonly index: number } {
    // Setting `location.hash` adds an entry.
    if (location.href !== this.#entries[this.#index]!.href) this.#add();
    return { entries: [...this.#entries], index: this.#index };
  }

  pushState(state: unknown, title: string, url?: string): void {
    this.save();
    this.#add();
    this.replaceState(state, title, url);
  }

  replaceState(state: unknown, title: string, url?: string): void {
    const { index } = this.save();
    this.#own.replaceState(null, title, url);
    this.#entries[index] = { href: location.href, state: structuredClone(state) };
  }

  back(): void {
    this.go(-1);
  }

  forward(): void {
    this.go(1);
  }

  /** As in a browser, the entry changes in a later task. */
  go(steps: number): void {
    setTimeout(() => {
      const { entries, index } = this.save();
      const entry = entries[index + steps];
      if (!entry) return;
      this.#index += steps;
      this.#own.replaceState(null, '', entry.href);
      dispatchEvent(new PopStateEvent('popstate', { state: entry.state }));
    });
  }

  #add(): void {
    this.#entries.splice(++this.#index, Infinity, { href: location.href, state: null });
  }
}
