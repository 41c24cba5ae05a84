import { describe, expect, it } from 'vitest';
import type { Node } from '../../api/core/node/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { KubeEvent } from '../../api/core/event/fields.ts';
import type { Cluster } from '../../Cluster.ts';
import { SECOND } from '../../sim/time.ts';
import { networked, post } from '../../../tooling/testing/networkWorld.ts';

const EVENTS = '/api/v1/namespaces/default/events';
const AGENTS = '/apis/apps/v1/namespaces/kube-system/daemonsets/overlay-cni';

function run(c: Cluster, seconds: number): void {
  c.sim.runUntil(c.sim.now + seconds * SECOND);
  expect(c.sim.faults).toEqual([]);
}

function ready(c: Cluster, name: string): readonly (string | undefined)[] {
  const { response } = c.kubectl.ask({ method: 'GET', path: `/api/v1/nodes/${name}` });
  const condition = (response.body as Node).status?.conditions?.find((x) => x.type === 'Ready');
  return [condition?.status, condition?.message];
}

function phase(c: Cluster, pod: string): string | undefined {
  const path = `/api/v1/namespaces/default/pods/${pod}`;
  return (c.kubectl.ask({ method: 'GET', path }).response.body as Pod).status?.phase;
}

describe('the CNI plugin', () => {
  it('[AD21] a new node is ready once the agent has configured its network', () => {
    const c = networked(1);
    c.command({ do: 'addWorker' });
    run(c, 15);
    expect(ready(c, 'worker-4')).toEqual(['True', 'kubelet is posting ready status']);
    expect(c.runtimes.at(-1)!.cni.state.podCIDR).toMatch(/^10\.244\./);
  });

  it('[AD22] without its DaemonSet new nodes never are; the others keep their network', () => {
    const c = networked(2);
    c.kubectl.ask({ method: 'DELETE', path: AGENTS });
    c.command({ do: 'addWorker' });
    run(c, 60);
    expect(ready(c, 'worker-4')).toEqual([
      'False',
      'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized',
    ]);
    expect(ready(c, 'worker-1')[0]).toBe('True');
    const container = { name: 'c', image: 'nginx' };
    for (const hostNetwork of [false, true]) {
      const spec = { nodeName: 'worker-4', hostNetwork, containers: [container] };
      const metadata = { name: hostNetwork ? 'host' : 'own' };
      post(c, '/api/v1/namespaces/default/pods', { metadata, spec });
    }
    run(c, 10);
    expect(phase(c, 'host')).toBe('Running');
    expect(phase(c, 'own')).toBe('Pending');
    const { response } = c.kubectl.ask({ method: 'GET', path: EVENTS });
    const told = (response.body as { items: readonly KubeEvent[] }).items;
    const waits = told.filter((e) => e.reason === 'NetworkNotReady');
    expect(waits.map((e) => e.involvedObject?.name)).toEqual(['own']);
    expect(waits[0]!.message).toContain(
      'network is not ready: container runtime network not ready',
    );
    expect(waits[0]!.count).toBeGreaterThan(3);
  });
});
