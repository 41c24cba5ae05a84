import { afterEach, expect, it, vi } from 'vitest';
import type { ToWorker } from '../../protocol/messages.ts';
import type { Order } from '../../protocol/orders.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { BootDownloads } from './BootDownloads.ts';
import { packBoots } from './packedBoot.ts';

const ordered = (order: Order): ToWorker => ({ type: 'order', id: 1, order });
const config = scenarioConfig('lesson', 1);
const START = ordered({ ask: 'start', config });
const PROFILE = ordered({ ask: 'startProfile', name: 'other', config });
const OTHER_SEED = ordered({ ask: 'start', config: { ...config, seed: 2 } });
const second = scenarioConfig('default', 1);
const SNAPSHOTS = ['format\n[]\nend 1', 'format\n{}\nend 1'];
const WITH_BOOT = { order: { booted: new TextEncoder().encode(SNAPSHOTS[0]) } };

function serve(respond = () => Promise.resolve(new Response(packBoots(SNAPSHOTS)))) {
  const fetch = vi.fn(respond);
  vi.stubGlobal('fetch', fetch);
  const stored = {
    configs: [JSON.stringify(config), JSON.stringify(second)],
    file: 'booted.txt',
    integrity: '',
  };
  return { fetch, boots: new BootDownloads([stored]) };
}

afterEach(() => void vi.unstubAllGlobals());

it("downloads the first cluster's boot once, and reuses it for the same configuration", async () => {
  const { boots, fetch } = serve();
  expect(await boots.addTo(START)).toMatchObject(WITH_BOOT);
  expect(await boots.addTo(PROFILE)).toMatchObject(WITH_BOOT);
  expect(await boots.addTo(OTHER_SEED)).toBe(OTHER_SEED);
  expect(fetch).toHaveBeenCalledOnce();
});

it('uses a download for a later cluster only if it was requested ahead', async () => {
  const { boots } = serve();
  await boots.addTo(OTHER_SEED);
  expect(await boots.addTo(PROFILE)).toBe(PROFILE);
  boots.request(config);
  expect(await boots.addTo(PROFILE)).toMatchObject(WITH_BOOT);
});

it('takes a second cluster from the same file', async () => {
  const { boots, fetch } = serve();
  boots.request(config);
  expect(await boots.addTo(ordered({ ask: 'start', config: second }))).toMatchObject({
    order: { booted: new TextEncoder().encode(SNAPSHOTS[1]) },
  });
  expect(fetch).toHaveBeenCalledOnce();
});

it('lets the cluster boot itself if the download fails', async () => {
  const { boots } = serve(() => Promise.reject(new Error('offline')));
  expect(await boots.addTo(START)).toBe(START);
});
