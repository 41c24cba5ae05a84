import { describe, expect, it } from 'vitest';
import { lastChange } from '../../worker/run/lastChange.ts';
import { Observer } from '../../worker/Observer.ts';
import { Run } from '../../worker/run/Run.ts';
import { decodeSnapshot, encodeSnapshot } from '../../worker/run/snapshot.ts';
import { bootDriver } from './bootDriver.ts';
import { createShell } from './createShell.ts';
import { createCluster } from './library.ts';

const INIT = 'ssh cp-1 kubeadm init --control-plane-endpoint 10.0.0.10:6443 >/dev/null 2>&1';
const JOIN = `key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs | tail -1)
line=$(ssh cp-1 kubeadm token create --print-join-command --certificate-key $key)`;

const roles = (run: Run) =>
  new Observer(run.cluster).base().nodes.map((n) => [n.name, n.joined, n.controlPlane].join());

describe('scenarios for kubeadm', () => {
  it('exclude numbers of nodes', async () => {
    await expect(createCluster({ scenario: 'spare', nodes: 2 })).rejects.toThrow('excludes nodes');
    await expect(createCluster({ scenario: 'rack' as 'old' })).rejects.toThrow('spare, bare, old');
  });

  it('bare is unreachable until init', async () => {
    const cluster = await createCluster({ scenario: 'bare' });
    const nodes = () => cluster.request({ path: '/api/v1/nodes' });
    await expect(nodes()).rejects.toMatchObject({ code: 'Unreachable' });
    await cluster.kubectl(`version --client; ${INIT}`);
    expect((await nodes()).body).toMatchObject({ items: [{ metadata: { name: 'cp-1' } }] });
  });

  it('[KA1] replays, restores and undoes an init and the join of a control-plane node', async () => {
    const driver = bootDriver({ scenario: 'bare' });
    const shell = createShell(driver);
    const io = { out: () => undefined, err: () => undefined, clear: () => undefined };
    const type = (line: string) => shell.run(line, io, new AbortController().signal);
    await type(`${INIT}\n${JOIN}\nsleep 6`);
    const { run } = driver;
    const [before, since] = [roles(run), driver.now()];
    expect(await type('ssh worker-1 $line && sleep 5 && ssh cp-1 kubeadm token list')).toBe(0);
    expect(roles(run)).toEqual(['cp-1,true,true', 'worker-1,true,true', 'worker-2,false,false']);
    const { config, sim } = run.cluster;
    const [hash, end] = [sim.hash(), run.moment()];

    const stored = decodeSnapshot(
      encodeSnapshot({ config, commands: [], cluster: run.cluster.save() }),
    );
    expect(new Run(config, stored).cluster.sim.hash()).toBe(hash);

    const again = new Run(config);
    again.repeat(run.commands, end);
    again.goTo(end, () => false);
    expect(again.cluster.sim.hash()).toBe(hash);

    expect(lastChange(run)).toBe(since);
    const undone = since - 1;
    run.seek(undone, undefined);
    while (run.step(undone));
    expect(roles(run)).toEqual(before);
    expect(run.cluster.apiServers).toHaveLength(1);
    run.goTo(end, () => false);
    expect(sim.hash()).toBe(hash);
  });
});
