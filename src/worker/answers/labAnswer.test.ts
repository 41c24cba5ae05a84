import { expect, it } from 'vitest';
import type { TrafficFrom } from '../../engine/api/ClusterCommand.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { LabQuestion } from '../../protocol/labQuestion.ts';
import { networked, postAll } from '../../testing/networkWorld.ts';
import { labWays } from './labAnswer.ts';

const WEB = `apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec: { containers: [{ name: c, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
`;

const c = networked(1);
postAll(c, WEB);
c.sim.runUntil(c.sim.now + 20 * SECOND);

const pod: TrafficFrom = { at: 'pod', name: 'default/web' };
const node: TrafficFrom = { at: 'node', name: 'worker-1' };
const outside: TrafficFrom = { at: 'outside' };

function ask(from: TrafficFrom, by: LabQuestion['by']) {
  const setting = { services: 100, place: 'any', model: 'published' } as const;
  return labWays(c, { ...setting, from, by, to: 'default/web', nth: 0 });
}

it.each([
  [pod, 'clusterIP'],
  [pod, 'nodePort'],
  [pod, 'loadBalancer'],
  [node, 'clusterIP'],
  [node, 'nodePort'],
  [node, 'loadBalancer'],
  [outside, 'nodePort'],
  [outside, 'loadBalancer'],
] as const)('[WO14] %o reaches the endpoint by its %s in each mode', (from, by) => {
  const { modes, address } = ask(from, by)!;
  expect(modes.map((m) => [m.mode, m.endpoint.replace(/^10\.244\.\d+\.\d+:/, '')])).toEqual([
    ['userspace', '80'],
    ['iptables', '80'],
    ['ipvs', '80'],
    ['nftables', '80'],
  ]);
  for (const { hops } of modes) {
    expect(hops.some((h) => h.lines.some((l) => l.lit))).toBe(true);
    expect(hops[0]!.said.params['to']).toBe(address);
  }
});

it('[WO14] nobody has an address that the Service has not', () => {
  const to = 'default/kubernetes';
  const setting = { services: 100, place: 'any', model: 'published', nth: 0 } as const;
  expect(labWays(c, { ...setting, from: pod, by: 'nodePort', to })).toBeUndefined();
});
