import { describe, expect, it } from 'vitest';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { originOf } from '../../../course/scenarios/originOf.ts';
import { withNodes } from './readNodes.ts';

const USUAL = scenarioConfig('default', 1);
const labels = (count: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`key${i}`, '']));

describe('a description of nodes', () => {
  it('has the defaults of the scenarios', () => {
    expect(withNodes(USUAL, [{}, {}, {}])).toEqual(USUAL);
    expect(withNodes(USUAL, 'cpu=4; cpu=6; cpu=8;')).toEqual(scenarioConfig('mixed', 1));
  });

  it('allows spaces around "=", and dots in a name', () => {
    expect(withNodes(USUAL, 'name = a.lab, label = disk = ssd').workers).toMatchObject([
      { name: 'a.lab', labels: { disk: 'ssd' } },
    ]);
  });

  it('means the same as text and as data', () => {
    const config = withNodes(
      USUAL,
      'name=big,memory=2048Mi,zone=x,label=a=true,taint=b=c:NoExecute',
    );
    expect(config.workers).toMatchObject([
      {
        name: 'big',
        cpu: '4',
        memory: '2Gi',
        labels: { 'topology.kubernetes.io/zone': 'x', a: 'true' },
        taints: [{ key: 'b', value: 'c', effect: 'NoExecute' }],
      },
    ]);
    const node = { name: 'big', memory: '2Gi', zone: 'x', labels: { a: true } };
    expect(withNodes(USUAL, [{ ...node, taints: ['b=c:NoExecute'] }])).toEqual(config);
  });

  it.each([
    ['cpu=1,memory=512Mi;cpu=128,memory=1Ti,taint=a:NoSchedule,taint=a=b:NoExecute'],
    ['cpu=1;'.repeat(50)],
    [[{ name: 'a'.repeat(63), labels: labels(20) }]],
  ])('is accepted at its limits, and can be recovered from the cluster (%#)', (nodes) => {
    const config = withNodes(USUAL, nodes);
    const origin = originOf(config);
    expect(withNodes(scenarioConfig(origin.scenario, 1), origin.nodes)).toEqual(config);
  });

  it.each([
    ['', 'nodes must be a list of 1 to 50'],
    ['cpu=1;'.repeat(51), 'nodes must be a list'],
    [[null], 'nodes[0] must have fields'],
    ['cpu=2;cpu=0', 'nodes[1].cpu: "0" must be a whole number from 1 to 128'],
    ['cpu=129', 'nodes[0].cpu'],
    ['cpu=1.5', 'nodes[0].cpu'],
    ['cpu=1,cpu=2', 'nodes[0].cpu is given twice'],
    ['memory=511Mi', 'nodes[0].memory'],
    ['memory=1025Gi', 'nodes[0].memory'],
    ['memory=8GB', 'nodes[0].memory: "8GB" must be a quantity'],
    ['name=Big', 'nodes[0].name: "Big"'],
    ['name=cp-2', '"cp-2" is already in use'],
    ['name=client', '"client" is already in use'],
    ['name=worker-2;cpu=1', 'nodes[1].name: "worker-2" is already in use'],
    ['5', 'nodes[0]: "5" must be FIELD=VALUE'],
    ['name=a..b', 'nodes[0].name'],
    ['name=10.0.0.1', 'nodes[0].name'],
    [`name=${'a'.repeat(62)}.b`, 'nodes[0].name'],
    ['zone=', 'nodes[0].zone'],
    ['label=ssd', 'nodes[0].labels.ssd must be KEY=VALUE'],
    [[{ labels: labels(21) }], 'nodes[0].labels must be a map'],
    ['taint=gpu=true', 'nodes[0].taints[0]: "gpu=true" must be'],
    [
      'taint=a=1:NoSchedule,taint=a:NoSchedule',
      'nodes[0].taints[1]: "a:NoSchedule" is given twice',
    ],
    ['__proto__=1', 'nodes[0].__proto__ is not a field'],
  ])('names the field of a mistake (%#)', (nodes, message) => {
    expect(() => withNodes(USUAL, nodes)).toThrow(message);
  });

  it.each(['large', 'bare'])('is refused for the scenario %s', (id) => {
    expect(() => withNodes(scenarioConfig(id, 1), 'cpu=1')).toThrow('cannot be used');
  });
});
