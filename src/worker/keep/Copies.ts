import type { KeepOrder } from '../../protocol/keeping.ts';
import type { Run } from '../run/Run.ts';
import type { MomentRecord } from './ClusterRecord.ts';
import type { Change, Store } from './Store.ts';
import { VisitRows } from './VisitRows.ts';

/** The profile under which a copy opens. */
const PROFILE = 'lab';

/** Copies of clusters that were replaced, until the browser has stored them. */
export class Copies {
  readonly #pending = new Map<string, Change>();

  /** Encodes a run at once, because the next order may replace it. Throws if it is too large. */
  add(
    { visit, engine }: Extract<KeepOrder, { ask: 'copy' }>,
    run: Run,
    clock: Pick<MomentRecord, 'running' | 'pace'>,
  ): void {
    const rows = new VisitRows(visit, engine);
    const runs = [{ name: PROFILE, run: run.record(() => false) }];
    const root = rows.begin(() => ({ open: PROFILE, runs }));
    rows.work(() => false);
    const last: MomentRecord = { ...clock, written: Date.now(), moment: run.moment() };
    this.#pending.set(visit, { put: [...rows.finish(root).put, [[visit, 'moment'], last]] });
  }

  /** Drops a copy that the user has deleted before it was stored. */
  remove(visit: string): void {
    this.#pending.delete(visit);
  }

  /** Stores the copies. Rejects at the first that fails, which stays for the next attempt. */
  async write(store: Store): Promise<void> {
    for (const [visit, change] of this.#pending) {
      await store.write(change);
      this.#pending.delete(visit);
    }
  }
}
