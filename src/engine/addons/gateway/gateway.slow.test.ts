import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { applyText } from '../../../clients/kubectl/apply/applyText.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { Run } from '../../../worker/run/Run.ts';
import { outsideIP } from '../../operations/outsideHosts.ts';
import { SECOND } from '../../sim/time.ts';

const TEMPLATE = new URL('../../../course/scenarios/templates/gateway.yaml', import.meta.url);
const ASK = `curl -s -m 3 -o /dev/null -w '%{http_code}' -H 'Host: store.example.com' 203.0.113.10`;
const PROXY = '-l gateway.networking.k8s.io/gateway-name=store';
const CONTROLLER = 'k scale -n gateway-system deploy/gateway-controller';
const PROGRAMMED = `k get gtw store -o jsonpath='{.status.conditions[1].reason}'`;

describe('the template of a Gateway on a new cluster', () => {
  let lab: TerminalLab;

  beforeEach(async () => {
    lab = new TerminalLab();
    await applyText(readFileSync(TEMPLATE, 'utf8'), lab.driver, { namespace: 'default' });
    await lab.run('k wait --for=condition=Programmed gtw/store');
  });

  it('[AD40] answers at the address of its host name', async () => {
    expect(outsideIP(lab.driver.run.cluster, 'store.example.com')).toBe('203.0.113.10');
    expect(outsideIP(lab.driver.run.cluster, 'other.example.com')).toBe('');
    expect(await lab.run(ASK)).toBe('200');
  });

  it('[AD40] continues from a keyframe as it does without one', () => {
    const { cluster } = lab.driver.run;
    const copy = new Run(cluster.config, { cluster: cluster.save(), commands: [] }).cluster;
    for (const { sim } of [cluster, copy]) sim.runUntil(sim.now + 5 * SECOND);
    expect(copy.sim.hash()).toBe(cluster.sim.hash());
  });

  it('[AD50] keeps its configuration without the controller, but a new Pod gets none', async () => {
    const moved = `k patch httproute store --type=merge -p '{"spec":{"hostnames":["moved.example.com"]}}'`;
    await lab.run(`${CONTROLLER} --replicas=0; sleep 3; ${moved}; sleep 3`);
    expect(await lab.run(ASK)).toBe('200');
    await lab.run(`k delete pod ${PROXY}; sleep 10`);
    expect(await lab.run(`k get pod ${PROXY} --no-headers`)).toMatch(/0\/1 +Running/);
    await lab.run(`${CONTROLLER} --replicas=1; sleep 10`);
    expect(await lab.run(ASK)).toBe('404');
    expect(await lab.run(ASK.replace('store', 'moved'))).toBe('200');
  });

  it('[AD47] is down with the node of its Pod, and returns with it', async () => {
    const node = await lab.run(`k get pod ${PROXY} -o jsonpath='{.items[0].spec.nodeName}'`);
    lab.driver.command({ do: 'fault', fault: { kind: 'stop', target: node, how: 'power' } });
    expect(await lab.run(ASK)).toMatch(/^000\[exit/);
    lab.driver.command({ do: 'fault', fault: { kind: 'start', target: node } });
    await lab.run('sleep 40');
    expect(await lab.run(`${ASK}; ${PROGRAMMED}`)).toBe('200Programmed');
  });

  it('[AD40] restores its Service, and reports a Deployment without Pods', async () => {
    await lab.run(
      `k patch svc store-kubarium -p '{"spec":{"selector":{"app.kubernetes.io/name":"x"}}}'`,
    );
    await lab.run('k scale deploy store-kubarium --replicas=0; sleep 3');
    expect(await lab.run('k get svc store-kubarium -o wide')).toContain('name=gateway-proxy');
    expect(await lab.run(PROGRAMMED)).toBe('NoResources');
    expect(lab.driver.run.cluster.sim.faults).toEqual([]);
  });
});
