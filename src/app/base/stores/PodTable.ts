import type { PodRow } from '../../../protocol/rows.ts';
import { sameRow } from './patchRecord.ts';

/** A Pod's row before and after a frame; undefined where it does not exist. */
export interface PodChange {
  readonly was: PodRow | undefined;
  readonly is: PodRow | undefined;
}

/**
 * Pods by uid. There may be thousands, so a change does not copy them all. Each change returns a
 * new table, whose identity signals the change, and invalidates the old one.
 */
export class PodTable {
  #rows: Map<string, PodRow>;

  constructor(rows = new Map<string, PodRow>()) {
    this.#rows = rows;
  }

  get size(): number {
    return this.#rows.size;
  }

  get(uid: string): PodRow | undefined {
    return this.#rows.get(uid);
  }

  values(): MapIterator<PodRow> {
    return this.#rows.values();
  }

  /** Writes and removes rows. Returns the new table and the changes. */
  patch(
    rows: readonly PodRow[],
    gone: readonly string[],
  ): { readonly table: PodTable; readonly changes: readonly PodChange[] } {
    const changes: PodChange[] = [];
    for (const is of rows) {
      const was = this.#rows.get(is.uid);
      if (sameRow(was, is)) continue;
      this.#rows.set(is.uid, is);
      changes.push({ was, is });
    }
    for (const uid of gone) {
      const was = this.#rows.get(uid);
      if (this.#rows.delete(uid)) changes.push({ was, is: undefined });
    }
    return { table: changes.length === 0 ? this : new PodTable(this.#rows), changes };
  }
}
