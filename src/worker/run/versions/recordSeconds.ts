import { median } from '../../../engine/network/load/LoadCall.ts';
import type { LoadSeconds, Series } from '../../../engine/network/load/loadSeconds.ts';
import { addToSecond } from '../../../engine/network/load/loadSeconds.ts';
import { PMap } from '../../../engine/sim/PMap.ts';
import type { SavedState } from '../../../engine/sim/state.ts';
import { loaded } from './addDiskAndServers.ts';

/** A second of a load as 1.5 has saved it. Its times exclude name resolution and the hop between nodes. */
interface EarlierSecond extends Series {
  readonly at: number;
  readonly mode: string;
  readonly us: readonly number[];
  readonly answered: Readonly<Record<string, number>>;
  /** By reason: `refused`, `HTTP 503`. */
  readonly failed: Readonly<Record<string, number>>;
}

/** Moves a node's response times by mode into the record that the strip reads for a Service. */
export function recordSeconds(program: string, part: string, state: SavedState): SavedState {
  const { seconds, ...others } = state;
  if (program !== 'kernel' || part !== 'loads' || !seconds) return state;
  const record: LoadSeconds = new PMap();
  for (const old of loaded<EarlierSecond>(seconds).values()) {
    const { client, host, keepAlive, at, mode } = old;
    const us = median(old.us);
    const succeeded = Object.values(old.answered).map((count) => ['HTTP 200', count] as const);
    for (const [reason, count] of [...succeeded, ...Object.entries(old.failed)]) {
      const status = reason.startsWith('HTTP ') ? Number(reason.slice('HTTP '.length)) : -1;
      const call = { at, us, status, outcome: status > 0 ? 'ok' : reason, endpoint: '', mode };
      for (let i = 0; i < count; i++) addToSecond(record, { client, host, keepAlive }, call, us);
    }
  }
  return { ...others, record: record.snap() };
}
