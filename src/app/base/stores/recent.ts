import type { Frame } from '../../../protocol/messages.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';

/** A message of the background on the timeline. */
export interface RecentRow {
  readonly at: number;
  readonly from: string;
}

/** A process that became leader, in etcd's Raft or by acquiring its component's Lease. */
export interface Leadership {
  readonly at: number;
  readonly id: string;
}

const ROWS_MAX = 4_000;
const LEADERS_MAX = 500;

function quiet(r: TraceRowView): boolean {
  return r.verb.startsWith('MsgHeartbeat') || r.kind === 'response' || r.from === r.to;
}

/** Stores recent activity that is not part of the displayed story, outside of React. */
class Recent {
  rows: RecentRow[] = [];
  /** A new list with each change. */
  leaders: readonly Leadership[] = [];
  /** Rises with each change. */
  version = 0;
  #leading = new Set<string>();

  /** Records a drawn frame. After a seek it drops everything later than the new moment. */
  take(f: Frame): void {
    if (f.base) this.#rewind(f);
    for (const r of f.trace) {
      if (!quiet(r)) this.rows.push({ at: r.at, from: r.from });
    }
    if (this.rows.length > ROWS_MAX) this.rows = this.rows.slice(-ROWS_MAX / 2);
    this.#lead(f);
    this.version++;
  }

  #rewind(f: Frame): void {
    this.rows = this.rows.filter((r) => r.at <= f.now);
    this.leaders = this.leaders.filter((l) => l.at <= f.now);
    this.#leading = new Set(f.components.filter((c) => c.state === 'leader').map((c) => c.id));
  }

  #lead(f: Frame): void {
    for (const { id, state } of f.components) {
      if (state !== 'leader') this.#leading.delete(id);
      else if (!this.#leading.has(id)) {
        this.#leading.add(id);
        this.leaders = [...this.leaders, { at: f.now, id }].slice(-LEADERS_MAX);
      }
    }
  }
}

export const recent = new Recent();
