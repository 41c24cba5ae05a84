import { describe, expect, it } from 'vitest';
import { Cluster } from '../Cluster.ts';
import { applyFault } from '../operations/faults.ts';
import { SECOND } from '../sim/time.ts';

const URL = 'Get "https://10.0.0.21:10250/containerLogs/default/a/a": dial tcp 10.0.0.21:10250';

/** Creates a cluster with a Pod `a` on worker-1; `logs` returns the result and seconds taken. */
function scene(): { c: Cluster; logs: () => readonly [string, number] } {
  const c = new Cluster({ seed: 1, controlPlanes: 1, workers: 2 });
  c.boot();
  const path = '/api/v1/namespaces/default/pods';
  const spec = { nodeName: 'worker-1', containers: [{ name: 'a', image: 'nginx' }] };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec };
  c.kubectl.ask({ method: 'POST', path, headers: { 'content-type': 'application/json' }, body });
  c.sim.runUntil(c.sim.now + 10 * SECOND);
  const logs = () => {
    const { now } = c.sim;
    const { response } = c.kubectl.ask({ method: 'GET', path: `${path}/a/log` });
    const { message = '' } = response.body as { message?: string };
    return [message, Math.round((c.sim.now - now) / SECOND)] as const;
  };
  return { c, logs };
}

describe('the way to a kubelet', () => {
  it('[AS34] a kubelet that is down is refused by its machine', () => {
    const { c, logs } = scene();
    applyFault(c, { kind: 'stop', target: 'worker-1/kubelet' });
    expect(logs()).toEqual([`${URL}: connect: connection refused`, 0]);
  });

  it('[AS34] a machine without power sends no refusal', () => {
    const { c, logs } = scene();
    applyFault(c, { kind: 'stop', target: 'worker-1', how: 'power' });
    expect(logs()).toEqual([`${URL}: connect: no route to host`, 3]);
  });

  it('[AS34] a machine that is cut off does not answer', () => {
    const { c, logs } = scene();
    applyFault(c, { kind: 'partition', target: 'worker-1' });
    expect(logs()).toEqual([`${URL}: i/o timeout`, 30]);
  });
});
