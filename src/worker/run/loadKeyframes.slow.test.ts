import { expect, it } from 'vitest';
import { Cluster } from '../../engine/Cluster.ts';
import { MS } from '../../engine/sim/time.ts';
import { TerminalLab } from '../../tooling/testing/TerminalLab.ts';
import { decodeSnapshot, encodeSnapshot } from './snapshot.ts';

it("a load's updates in place change no keyframe, fork or snapshot", async () => {
  const lab = new TerminalLab();
  await lab.run('kubectl create deploy web --image=nginx --replicas=3');
  await lab.run('kubectl expose deploy web --port=80 --cluster-ip=10.96.41.1');
  await lab.run('kubectl run client --image=nginx; sleep 40');
  const { cluster } = lab.driver.run;
  const { config, sim } = cluster;
  const command = ['curl', 'http://10.96.41.1/'];
  cluster.command({ do: 'load', command, perSecond: 1000, pod: 'default/client' });
  sim.runUntil(sim.now + 1500 * MS);
  const totals = cluster.kernels.flatMap(({ loads }) => loads.endless?.dropped ?? []);
  expect(totals[0]!.byStatus[200]).toBeGreaterThan(0);

  const [before, end] = [sim.hash(), sim.now + 700 * MS];
  const keyframe = cluster.save();
  sim.runUntil(end);
  const after = sim.hash();
  const stored = decodeSnapshot(encodeSnapshot({ config, commands: [], cluster: keyframe }));
  for (const [other, from] of [
    [new Cluster(config), keyframe],
    [new Cluster(config), stored.cluster],
    [cluster, keyframe],
  ] as const) {
    other.load(from);
    expect(other.sim.hash()).toBe(before);
    while (other.sim.now < end) {
      other.sim.runUntil(other.sim.now + 100 * MS);
      other.keyframe();
    }
    expect(other.sim.hash()).toBe(after);
  }
});
