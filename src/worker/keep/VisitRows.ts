import { nextEpoch, raiseEpoch } from '../../engine/sim/epoch.ts';
import type { KeyframeAt } from '../run/past/Branch.ts';
import type { RunRecord } from '../run/past/RunRecord.ts';
import type { ClusterRecord, MomentRecord, RootRecord } from './ClusterRecord.ts';
import { continued } from './ClusterRecord.ts';
import { RowTable } from './RowTable.ts';
import { RowWriter } from './RowWriter.ts';
import { STATE_VERSION } from '../run/versions/stateChanges.ts';
import type { Change, Store } from './Store.ts';
import type { ChangedBehavior } from '../../protocol/earlierWork.ts';
import { convertRun } from '../run/versions/convertRun.ts';

/**
 * Size in characters above which the table is rewritten without unused rows. It must also exceed
 * three times its initial size.
 */
const TEXT_MIN = 12_000_000;

/** Maximum characters per write. Larger clusters are not stored, to limit worker memory. */
const TEXT_MAX = 120_000_000;

/** The stored data of a visit. */
export interface Kept {
  readonly clusters: ClusterRecord;
  readonly last: MomentRecord;
  /** What may behave differently in the clusters of an earlier release. */
  readonly changed: ChangedBehavior | undefined;
}

/** The rows of one visit: read once at its beginning, then only written. */
export class VisitRows {
  readonly #visit: string;
  readonly #engine: string;
  #writer = new RowWriter();
  #texts = 0;
  #length = 0;
  #firstLength = 0;
  /** The next record starts a new table. */
  #fresh = true;

  constructor(visit: string, engine: string) {
    this.#visit = visit;
    this.#engine = engine;
  }

  /** Returns the stored data, or undefined if there is none. Throws when it is damaged. */
  async read(store: Store, visit: string): Promise<Kept | undefined> {
    const root = (await store.get([visit, 'root'])) as RootRecord | undefined;
    const last = (await store.get([visit, 'moment'])) as MomentRecord | undefined;
    if (!root || !last) return undefined;
    if (root.format > 1 || root.state > STATE_VERSION)
      throw new Error('the cluster was saved by a newer version of Kubarium');
    const texts = (await store.all(visit, 'rows')) as readonly string[];
    const later = (await store.all(visit, 'command')) as RunRecord['branches'][0]['commands'][0];
    let writer: RowWriter | undefined;
    const table = new RowTable(texts, (v, id) => writer?.learn(v, id));
    const own = visit === this.#visit && root.engine === this.#engine;
    if (own) {
      writer = new RowWriter(table.rows);
      this.#writer = writer;
      this.#texts = texts.length;
      this.#length = texts.reduce((n, t) => n + t.length, 0);
      this.#firstLength = texts[0]?.length ?? 0;
      this.#fresh = false;
    }
    raiseEpoch(root.epoch);
    const clusters = table.read(root.row) as ClusterRecord;
    if (!clusters.runs.some(({ name }) => name === clusters.open))
      throw new Error('the open cluster is missing');
    const runs = clusters.runs.map(({ name, run }) => {
      const all = name === clusters.open ? continued(run, later, last.moment) : run;
      return {
        name,
        ...(root.engine === this.#engine ? { run: all } : convertRun(all, root.state)),
      };
    });
    const changes = runs.flatMap((one) => one.changed ?? []);
    const changed = changes[0] && {
      containers: changes.some(({ containers }) => containers),
      webhooks: [...new Set(changes.flatMap(({ webhooks }) => webhooks))],
    };
    const { moment } = runs.find(({ name }) => name === clusters.open)!.run;
    return { clusters: { ...clusters, runs }, last: { ...last, moment }, changed };
  }

  /** Queues the clusters for `work` to write. Returns their root row. */
  begin(record: (knows: (k: KeyframeAt) => boolean) => ClusterRecord): number {
    this.#fresh ||= this.#length > Math.max(TEXT_MIN, 3 * this.#firstLength);
    if (this.#fresh) this.#writer = new RowWriter();
    const writer = this.#writer;
    return writer.add(record((k) => writer.knows(k)));
  }

  /**
   * Writes rows until `enough` returns true. Returns whether all are written. Throws when there are
   * too many.
   */
  work(enough: () => boolean): boolean {
    const whole = this.#writer.work(enough);
    if (this.#writer.length > TEXT_MAX) {
      throw new DOMException('the clusters are too large to be kept', 'QuotaExceededError');
    }
    return whole;
  }

  /** Returns the change to store once all rows are written. */
  finish(row: number): Change {
    const text = this.#writer.take();
    const fresh = this.#fresh;
    this.#fresh = false;
    this.#texts = fresh ? 1 : this.#texts + 1;
    this.#length = fresh ? text.length : this.#length + text.length;
    if (fresh) this.#firstLength = text.length;
    const epoch = nextEpoch();
    const engine = this.#engine;
    const root: RootRecord = { format: 1, row, state: STATE_VERSION, engine, epoch };
    return {
      remove: [[this.#visit, 'command'], ...(fresh ? [[this.#visit, 'rows'] as const] : [])],
      put: [
        [[this.#visit, 'rows', this.#texts], text],
        [[this.#visit, 'root'], root],
      ],
    };
  }

  /** Makes the next record start a new table, since earlier writes may have been lost. */
  forget(): void {
    this.#fresh = true;
  }
}
