import type { SyncNote } from '../../../engine/network/writers/syncHistory.ts';
import type { ProxyConfig } from '../../../engine/network/rules/model/ProxyConfig.ts';
import { writtenBySync } from '../../../engine/network/rules/written/writtenBySync.ts';
import type { SyncSummary } from '../../../protocol/networkAnswers.ts';

/** Caches what each sync wrote, which is found by running it again. Nodes share their notes. */
const summaries = new WeakMap<ProxyConfig, WeakMap<SyncNote, SyncSummary>>();

function summaryOf(n: SyncNote, config: ProxyConfig): SyncSummary {
  const { at, us, full, mode, ports, changed = [] } = n;
  if (n.services !== undefined)
    return { at, us, full, mode, services: full ? n.services : changed.length };
  const services = full ? new Set(ports.map((p) => p.port.service)).size : changed.length;
  return { at, us, full, mode, services, wrote: writtenBySync(n, config) };
}

/** Returns the last syncs of a kube-proxy or an agent, newest first, with how much each wrote. */
export function syncRows(syncs: readonly SyncNote[], config: ProxyConfig): readonly SyncSummary[] {
  const known = summaries.get(config) ?? new WeakMap<SyncNote, SyncSummary>();
  summaries.set(config, known);
  return syncs.toReversed().map((n) => {
    let row = known.get(n);
    if (!row) known.set(n, (row = summaryOf(n, config)));
    return row;
  });
}
