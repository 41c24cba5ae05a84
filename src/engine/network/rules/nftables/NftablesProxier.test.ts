import { describe, expect, it } from 'vitest';
import { LOAD_CONFIG, loadService, loadSlice } from '../../../../tooling/testing/proxyLoad.ts';
import { ProxyTracker } from '../model/ProxyTracker.ts';
import { NftablesProxier } from './NftablesProxier.ts';

const SECONDS = 1_000_000;

describe('[PX4] unused chains', () => {
  it('are written off anew when the kernel refuses to remove them', () => {
    const tracker = new ProxyTracker('IPv4', 'node-1');
    const proxier = new NftablesProxier(LOAD_CONFIG, 'IPv4');
    tracker.setService(loadService(1));
    tracker.setSlice(loadSlice(1, 2));
    proxier.sync(tracker, 0);
    tracker.deleteService(loadService(1));
    proxier.sync(tracker, 2 * SECONDS);
    const refused = proxier.sync(tracker, 4 * SECONDS, true);
    expect(refused.full).toBe(false);
    expect(refused.transactions.map((t) => t[0]?.do)).toEqual(['deleteChain', 'addTable']);
    const again = proxier.sync(tracker, 6 * SECONDS);
    expect(again.full).toBe(false);
    expect(again.transactions[0]).toEqual(refused.transactions[0]);
    expect(proxier.sync(tracker, 8 * SECONDS).transactions).toEqual([[]]);
  });
});
