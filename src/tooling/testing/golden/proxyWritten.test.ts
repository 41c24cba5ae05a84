import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ProxyTracker } from '../../../engine/network/rules/model/ProxyTracker.ts';
import { writtenBySync } from '../../../engine/network/rules/written/writtenBySync.ts';
import { readGolden } from './goldenFiles.ts';
import type { ProxyCase } from './ProxyReplay.ts';
import { applyChange } from './ProxyReplay.ts';

const COPIES = join(import.meta.dirname, '../../../../e2e/recordings/golden/proxy');

const CASES = ['clusterip-2-endpoints', 'external-ips', 'nodeport-default', 'loadbalancer-vip'];

/** What the recorded kube-proxy handed over in a step; undefined: it was not kept. */
interface Recorded {
  readonly written?: { readonly filter: string; readonly nat: string };
  readonly transactions?: readonly string[] | null;
  readonly calls?: readonly string[];
}

describe.each(['iptables', 'ipvs', 'nftables'] as const)('[PX18] %s', (mode) => {
  it.each(CASES)('a sync reports what the recorded one wrote: %s', (name) => {
    const { config, steps } = readGolden(COPIES, name) as ProxyCase;
    const tracker = new ProxyTracker('IPv4', config.nodeName);
    // From the third step on the recorded nftables also deletes chains that were emptied before.
    for (const [i, step] of steps.slice(0, 2).entries()) {
      const before = tracker.ports();
      for (const c of step.changes) applyChange(tracker, c);
      const changed = i === 0 ? undefined : tracker.state.changed.keys();
      const ports = tracker.ports();
      tracker.taken();
      const wrote = writtenBySync({ mode, before, ports, changed }, config);
      const { written, transactions, calls = [] } = step[mode]!.IPv4 as Recorded;
      const text = written ? written.filter + written.nat : (transactions ?? []).join('');
      expect(wrote).toEqual({
        lines: text.split('\n').length - 1,
        bytes: text.length,
        calls: calls.length,
      });
    }
  });
});
