import { expect, it, onTestFinished, vi } from 'vitest';
import type { ClusterCommand } from '../api/ClusterCommand.ts';
import { controlPlaneMachine } from '../api/machines.ts';
import { checkSharing } from '../checkers/checkSharing.ts';
import { SharedCache } from '../client/SharedCache.ts';
import type { Cluster } from '../Cluster.ts';
import { MANY } from '../sim/Broadcast.ts';
import { hashHex, hashValue } from '../sim/hash.ts';
import { MS } from '../sim/time.ts';
import { openPreset } from './openPreset.ts';

const SLICES = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';

const CONFIG = {
  seed: 3,
  controlPlanes: [controlPlaneMachine(0)],
  workers: [],
  addons: true,
  preset: { nodes: 24, pods: 24, services: 4 },
};

/** Disturbances, each of which meets kube-proxies with deferred events. */
const COMMANDS: readonly ClusterCommand[] = [
  { do: 'proxyMode', mode: 'ipvs', machine: 'worker-2' },
  { do: 'fault', fault: { kind: 'restart', target: 'worker-4/kube-proxy', how: 'kill' } },
  { do: 'fault', fault: { kind: 'stop', target: 'zone=zone-c', how: 'power' } },
  { do: 'request', method: 'DELETE', path: '/api/v1/namespaces/default/pods' },
  { do: 'fault', fault: { kind: 'start', target: 'zone=zone-c' } },
  { do: 'request', method: 'DELETE', path: SLICES },
];

function addSlices(c: Cluster, count: number): void {
  for (let i = 0; i < count; i++) {
    const metadata = { generateName: 's-', labels: { 'kubernetes.io/service-name': `s${i}` } };
    c.command({
      do: 'request',
      method: 'POST',
      path: SLICES,
      body: { metadata, addressType: 'IPv4' },
    });
  }
}

function hashAfter({ sim }: Cluster, us: number): string {
  sim.runUntil(sim.now + us);
  expect(sim.faults).toEqual([]);
  return sim.hash();
}

it('[LG12] has the state and the trace of single messages, with fewer steps', () => {
  const batches = vi.spyOn(SharedCache.prototype, 'applyAll');
  onTestFinished(() => batches.mockRestore());
  const steps: number[] = [];
  checkSharing(() => {
    const c = openPreset(CONFIG);
    const hashes = COMMANDS.flatMap((command) => {
      addSlices(c, 14);
      c.sim.runUntil(c.sim.now + 15 * MS);
      c.command(command);
      return [hashAfter(c, 300 * MS), hashAfter(c, 1500 * MS)];
    });
    // A moment at which a broadcast is under way.
    addSlices(c, 1);
    const { cache } = c.apiServers[0]!.apiServer;
    const count = cache.list('endpointslices', 'default').length;
    while (cache.list('endpointslices', 'default').length === count) c.sim.step();
    hashes.push(c.sim.hash());
    steps.push(c.sim.steps);
    return [
      ...hashes,
      hashHex(hashValue(c.sim.trace.caused(0).map((row) => ({ ...row, body: 0 })))),
    ];
  });
  expect(steps[1]! - steps[0]!).toBeGreaterThan(2000);
  expect(Math.max(...batches.mock.calls.map(([, events]) => events.length))).toBeGreaterThan(10);
});

it('[LG12] continues equally from a keyframe with queued and deferred broadcasts', () => {
  const c = openPreset(CONFIG);
  const { sim } = c;
  addSlices(c, 20);
  const isDeferred = () => sim.actors.some((a) => a.mailbox.backlog?.length);
  const until = sim.now + 1000 * MS;
  while (!isDeferred()) expect(sim.step(until)).toBe(true);
  const keyframe = c.keyframe();
  expect(keyframe.sim.queue.entries.some((e) => e.to === MANY)).toBe(true);
  const end = [hashAfter(c, 2000 * MS), sim.steps];
  c.load(keyframe);
  expect([hashAfter(c, 2000 * MS), sim.steps]).toEqual(end);
});
