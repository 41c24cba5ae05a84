import type { AppWorkload } from '../../../../../protocol/application.ts';

/** The most tiles of a card, and how many of them a gauge replaces. */
export const TILES_MAX = 5;
const GAUGE_TILES = 2;
/** A gap closes when no Pod of its workload has come or gone for this long: sooner once all wanted Pods are ready. */
const QUIET_MS = 5_000;
const SETTLED_MS = 1_000;

interface Row {
  readonly keys: readonly string[];
  readonly changed: number;
}

/** Returns the most tiles that a workload's card has. */
export const tilesMaxOf = ({ gauge }: AppWorkload): number => TILES_MAX - (gauge ? GAUGE_TILES : 0);

export const ordinalOf = (name: string): number => Number(/-(\d+)$/.exec(name)?.[1] ?? 0);

function next(old: Row | undefined, workload: AppWorkload, now: number): Row {
  const pods = new Set(workload.pods.map((pod) => pod.key));
  const keys = (old?.keys ?? []).map((key) => (pods.delete(key) ? key : ''));
  if (old && pods.size === 0 && keys.every((key, i) => key === old.keys[i])) return old;
  for (const key of pods) keys[keys.includes('') ? keys.indexOf('') : keys.length] = key;
  if (workload.kind !== 'StatefulSet') return { keys, changed: now };
  const ordered = keys.filter(Boolean).sort((a, b) => ordinalOf(a) - ordinalOf(b));
  return { keys: keys.map((key) => key && ordered.shift()!), changed: now };
}

/** Moves Pods from beyond the room of the tiles into its gaps, and into the slots of terminating Pods. */
function withinRoom(row: Row, workload: AppWorkload): Row {
  const room = tilesMaxOf(workload);
  if (row.keys.length <= room || workload.kind === 'StatefulSet') return row;
  const leaving = new Set(workload.pods.filter((p) => p.class === 'leaving').map((p) => p.key));
  const keys = [...row.keys];
  for (let i = 0; i < room; i++) {
    const last = keys.findLastIndex((key) => key !== '' && (keys[i] === '' || !leaving.has(key)));
    const yields = keys[i] === '' ? last >= room : leaving.has(keys[i]!) && last >= room - 1;
    if (yields) [keys[i], keys[last]] = [keys[last]!, keys[i]!];
  }
  while (keys.length > room && keys.at(-1) === '') keys.pop();
  return { ...row, keys };
}

/** The places of Pods in their cards. A Pod takes the first free slot and keeps it. */
export class Slots {
  private rows = new Map<string, Row>();

  private settled = new Set<string>();

  private readonly clock: () => number;

  /** `clock` returns the time in ms. */
  constructor(clock: () => number) {
    this.clock = clock;
  }

  update(workloads: readonly AppWorkload[]): void {
    const now = this.clock();
    const isSettled = ({ pods, wanted }: AppWorkload): boolean =>
      pods.length === wanted && pods.every((pod) => pod.class === 'good' && pod.version === '');
    this.settled = new Set(workloads.filter(isSettled).map((w) => w.key));
    this.rows = new Map(
      workloads.map((w) => [w.key, withinRoom(next(this.rows.get(w.key), w, now), w)]),
    );
  }

  /** Closes the gaps of the workloads that have been quiet until `now`. */
  closeGaps(now: number): void {
    for (const [key, { keys, changed }] of this.rows) {
      if (now - changed >= this.quietOf(key))
        this.rows.set(key, { keys: keys.filter(Boolean), changed });
    }
  }

  /** Returns the keys of a workload's Pods by slot, with '' for a gap. */
  of(workload: AppWorkload): readonly string[] {
    return this.rows.get(workload.key)?.keys ?? [];
  }

  /** Returns the time at which the next gap closes; Infinity without a gap. */
  get due(): number {
    const open = [...this.rows].filter(([, row]) => row.keys.includes(''));
    return Math.min(...open.map(([key, row]) => row.changed + this.quietOf(key)));
  }

  private quietOf(key: string): number {
    return this.settled.has(key) ? SETTLED_MS : QUIET_MS;
  }
}
