import type { ConnectionPage } from '../../../engine/network/kernel/ConnectionRows.ts';
import { ConnectionRows } from '../../../engine/network/kernel/ConnectionRows.ts';
import type { Connection } from '../../../engine/network/kernel/Conntrack.ts';
import { PMap } from '../../../engine/sim/PMap.ts';
import type { SavedState } from '../../../engine/sim/state.ts';
import { loaded } from './addDiskAndServers.ts';

/** Moves a kernel's tracked connections from a map by tuple into numbered rows. */
export function numberConnections(program: string, part: string, state: SavedState): SavedState {
  const { connections, ...others } = state;
  if (program !== 'kernel' || part !== 'kernel' || !connections) return state;
  const connectionPages = new PMap<number, ConnectionPage>();
  const table = { connectionPages, connectionCount: 0, nextConnection: 0 };
  const rows = new ConnectionRows(table);
  for (const c of loaded<Connection>(connections).values()) rows.add(c);
  return { ...others, ...table, connectionPages: connectionPages.snap() };
}
