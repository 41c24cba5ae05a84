import { describe, expect, it } from 'vitest';
import type { Pod } from '../api/core/pod/fields.ts';
import { checkSharing } from '../checkers/checkSharing.ts';
import { Cluster } from '../Cluster.ts';
import { parseRfc3339 } from '../sim/rfc3339.ts';
import { SECOND } from '../sim/time.ts';

const POD = '/api/v1/namespaces/default/pods/web';
const KUBELET = 'worker-1/kubelet';

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

const HTTP_PROBES = {
  readinessProbe: { httpGet: { path: '/50x.html', port: 80 }, periodSeconds: 2 },
  livenessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 },
};

function probedNginx(probes: object = HTTP_PROBES): Cluster {
  const c = new Cluster({ seed: 1, controlPlanes: 1, workers: 1 });
  c.boot();
  const container = { name: 'c', image: 'nginx:1.27', ...probes };
  const body = { metadata: { name: 'web' }, spec: { containers: [container] } };
  c.command({ do: 'request', method: 'POST', path: POD.replace('/web', ''), body });
  run(c, 60);
  return c;
}

function sh(c: Cluster, script: string): void {
  const headers = { upgrade: 'websocket', connection: 'Upgrade' };
  const command = ['sh', '-c', `cd /usr/share/nginx/html; ${script}`];
  const query = { container: 'c', stdout: 'true', command };
  c.kubectl.ask({ method: 'POST', path: `${POD}/exec`, headers, query });
}

function statusOf(c: Cluster) {
  const pod = c.kubectl.ask({ method: 'GET', path: POD }).response.body as Pod;
  return pod.status!.containerStatuses![0]!;
}

const CHANGES: readonly ((c: Cluster) => unknown)[] = [
  (c) => sh(c, 'rm 50x.html'),
  (c) => sh(c, 'echo ok > 50x.html'),
  (c) => sh(c, 'echo longer > 50x.html'),
  (c) => c.sim.load(c.sim.save()),
  (c) => c.command({ do: 'fault', fault: { kind: 'stop', target: KUBELET } }),
  (c) => c.command({ do: 'fault', fault: { kind: 'start', target: KUBELET } }),
];

describe('a probe whose reply does not change', () => {
  it('[KU10] fails from the first tick after its file is removed', () => {
    const c = probedNginx();
    sh(c, 'rm 50x.html');
    run(c, 3.9);
    expect(statusOf(c).ready).toBe(true);
    run(c, 2.2);
    expect(statusOf(c).ready).toBe(false);
  });

  it('[KU10] has one line in the access log for each tick', () => {
    const c = probedNginx();
    for (const change of CHANGES) {
      change(c);
      run(c, 21);
    }
    const query = { container: 'c', timestamps: 'true' };
    const log = c.kubectl.ask({ method: 'GET', path: `${POD}/log`, query }).response.body as string;
    const lines = log.split('\n').filter((line) => line.includes('kube-probe'));
    const ticks = c.sim.trace.background(0).filter((row) => row.verb === 'Probed');
    expect(ticks.length).toBeGreaterThan(100);
    expect(lines.map((l) => parseRfc3339(l.split(' ')[0]!))).toEqual(ticks.map((row) => row.at));
  });

  it('[CH9] leaves the same state as a probe that runs in full', () => {
    checkSharing(() => {
      const c = probedNginx();
      const hashes = [...CHANGES, () => sh(c, 'rm index.html')].map((change) => {
        change(c);
        run(c, 31);
        return c.sim.hash();
      });
      expect(statusOf(c).restartCount).toBe(1);
      return hashes;
    });
  });
});

describe('a slow probe', () => {
  it.each([
    { seconds: 2, timeoutSeconds: undefined, ready: false },
    { seconds: 2, timeoutSeconds: 3, ready: true },
    { seconds: 4, timeoutSeconds: 3, ready: false },
  ])('of $seconds s with timeoutSeconds $timeoutSeconds: ready is $ready', (probe) => {
    const { seconds, timeoutSeconds, ready } = probe;
    const exec = { command: ['sleep', `${seconds}`] };
    const c = probedNginx({ readinessProbe: { exec, timeoutSeconds } });
    expect(statusOf(c)).toMatchObject({ started: true, ready });
  });
});
