import { expect, it } from 'vitest';
import type { ClusterProxyMode } from '../../../../engine/api/ClusterCommand.ts';
import type { Service } from '../../../../engine/api/core/service/fields.ts';
import { MODES_BY_AGE, OTHER_NODE_US } from '../../../../engine/network/latency/responseTime.ts';
import { rank } from '../../../../engine/network/load/LoadCall.ts';
import { HostPage, PODS } from '../../../../testing/HostPage.ts';
import { latencies } from '../compare/latencies.ts';
import { runners } from '../race/runners.ts';
import type { KeptRow } from './keptRows.ts';
import { withReading } from './keptRows.ts';
import { loadManifest, loadPort } from './manifests.ts';

const NGINX = { image: 'nginx:1.27' };
const DEAF = { image: 'busybox:1.36', command: ['sleep', '1d'] };

/** The Service `web` on port 8080 with Pods on these nodes, and load from worker-1. */
function underLoad(backends: readonly (readonly [node: string, container: object])[]) {
  const page = new HostPage('default');
  const advance = (seconds: number) => page.order({ ask: 'advance', us: seconds * 1e6 });
  const selector = { app: 'web' };
  for (const [i, [nodeName, container]] of backends.entries()) {
    const spec = { nodeName, containers: [{ name: 'c', ...container }] };
    page.call('POST', PODS, { metadata: { name: `web-${i}`, labels: selector }, spec });
  }
  const { body } = page.call('POST', '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { selector, ports: [{ port: 8080, targetPort: 80 }] },
  });
  const service = body as Service;
  advance(30);
  const choice = { rate: 50, connections: 4, keepAlive: false };
  const [load] = loadManifest('web', loadPort(service)!, choice) as { spec: object }[];
  page.call('POST', PODS, { ...load, spec: { ...load!.spec, nodeName: 'worker-1' } });
  advance(15);
  const use = (mode: ClusterProxyMode) =>
    page.order({ ask: 'command', command: { do: 'proxyMode', mode } });
  return { page, advance, use, url: `http://${service.spec!.clusterIP}:8080` };
}

/** Returns the times from `connect()` to the response of some `curl`s, in rising order. */
function curlTimes({ page, advance, url }: ReturnType<typeof underLoad>): readonly number[] {
  const from = { at: 'pod', name: 'default/load-web' } as const;
  const times = Array.from({ length: 200 }, () => {
    const command = { do: 'traffic', from, command: ['curl', url] } as const;
    const root = page.order({ ask: 'command', command });
    advance(0.005);
    const { totalUs, resolvedUs } = page.order({ ask: 'traffic', root })!;
    return totalUs - resolvedUs;
  });
  return times.toSorted((a, b) => a - b);
}

it('[LB5] the race, the percentiles, real requests and load have the same times', () => {
  const web = underLoad([
    ['worker-1', NGINX],
    ['worker-2', NGINX],
  ]);
  const race = runners(3, 'iptables-legacy');
  expect(latencies(3, 'iptables-legacy').map((l) => l.p50)).toEqual(race.map((r) => r.total));
  const medians = race.map(({ mode, total }) => {
    web.use(mode);
    web.advance(12);
    const [near, far] = web.page.order({ ask: 'loads' }).at(-1)!.times;
    const curls = curlTimes(web);
    const nearCurls = curls.filter((us) => us < OTHER_NODE_US);
    const farCurls = curls.filter((us) => us >= OTHER_NODE_US);
    const all = [
      near!.p50,
      far!.p50 - OTHER_NODE_US,
      rank(nearCurls, 50),
      rank(farCurls, 50) - OTHER_NODE_US,
    ];
    for (const us of all)
      expect(Math.abs(us / total - 1), `${mode}: ${all.join()}`).toBeLessThan(0.12);
    return all;
  });
  const [userspace, ...kernel] = medians;
  expect(race.map((r) => r.mode)).toEqual(MODES_BY_AGE);
  expect(Math.min(...userspace!)).toBeGreaterThan(1.5 * Math.max(...kernel.flat()));
});

it('[WO14] a mode keeps its row as it was before the switch, and the chart has its band', () => {
  const { page, advance, use } = underLoad([
    ['worker-2', NGINX],
    ['worker-2', DEAF],
  ]);
  let rows: readonly KeptRow[] = [];
  const read = (seconds: number): void => {
    advance(seconds);
    rows = withReading(rows, page.order({ ask: 'loads' }), (ip) => ip);
  };
  use('userspace');
  read(12);
  use('ipvs');
  // The last steps leave only a few of the old mode's calls in the cluster, and then none.
  for (const seconds of [0.1, 1, 18, 1, 5]) read(seconds);
  const [userspace, ipvs] = rows.slice(-2);
  expect(userspace).toMatchObject({ mode: 'userspace', failed: 0 });
  expect(userspace!.calls).toBeGreaterThan(400);
  expect(userspace!.rate).toBeCloseTo(50, -0.5);
  const serving = userspace!.results[0]!.by;
  expect(ipvs!.results).toMatchObject([
    { by: serving, failure: '' },
    { by: '', failure: 'refused' },
  ]);
  const { modes } = page.order({ ask: 'loadHistory', key: 'default/web' })!;
  expect(modes.map((m) => m.mode)).toEqual(['iptables', 'userspace', 'ipvs rr']);
  expect(modes[2]!.since - modes[1]!.since).toBe(12e6);
});

it('[WO14] an error status is a failure of the Pod that sent it', () => {
  const config = 'server { listen 80; location / { return 503; } }';
  const script = `echo '${config}' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`;
  const { page } = underLoad([['worker-2', { ...NGINX, command: ['sh', '-c', script] }]]);
  const [row] = page.order({ ask: 'loads' });
  const pod = page.call('GET', `${PODS}/web-0`).body as { status: { podIP: string } };
  expect(row).toMatchObject({ failed: row!.calls, times: [] });
  expect(row!.results).toEqual([{ by: pod.status.podIP, failure: 'HTTP 503', calls: row!.calls }]);
});
