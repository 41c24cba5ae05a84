import { expect, it, vi } from 'vitest';
import { Prng } from '../../../../engine/sim/Prng.ts';
import type { Ruling } from '../../../../protocol/effects.ts';
import type { NodeRow } from '../../../../protocol/rows.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import { explainedRefusal } from './explainedRefusal.ts';

vi.setConfig({ testTimeout: 120_000 });

const APART = {
  topologyKey: 'kubernetes.io/os',
  labelSelector: { matchLabels: { run: 'web' } },
};
const SPECS = {
  apart: {
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [APART] } },
  },
  fast: { nodeSelector: { disk: 'ssd' } },
  huge: { containers: [{ name: 'huge', image: 'nginx', resources: { requests: { cpu: '5' } } }] },
};

const run = (name: string, spec = {}): string =>
  `kubectl run ${name} --image=nginx --overrides='${JSON.stringify({ spec })}'`;

class Lecturer extends LessonWorld {
  constructor() {
    super();
    this.boot({ cluster: 'default', seed: 1 });
  }

  /** Runs a command, and returns the name of the Pod whose refusal the map is then about. */
  async does(line: string, selected = ''): Promise<string | undefined> {
    await this.type(line);
    await this.advance(3);
    const effects = await this.order({ ask: 'effects' });
    const facts = { ...(await this.order({ ask: 'rulesInForce' })), effects };
    return explainedRefusal(facts, selected)?.subject.key.split('/')[2];
  }

  async powers(target: string, kind: 'start' | 'stop'): Promise<void> {
    const fault = kind === 'stop' ? ({ kind, target, how: 'power' } as const) : { kind, target };
    await this.order({ ask: 'command', command: { do: 'fault', fault } });
    await this.advance(65);
  }
}

it('explains the Pod of the last action or the selected one, and no earlier one', async () => {
  const user = new Lecturer();
  await user.does('kubectl taint node worker-3 gpu=true:NoSchedule');
  expect(await user.does(run('web'))).toBeUndefined();
  for (const [name, spec] of Object.entries(SPECS))
    expect(await user.does(run(name, spec))).toBe(name);
  expect(await user.does('kubectl get pods')).toBe('huge');
  expect(await user.does('kubectl get pods', 'Pod/default/apart')).toBe('apart');
  expect(await user.does('kubectl create deploy later --image=nginx')).toBeUndefined();
  expect(await user.does('kubectl label node worker-1 rack=one')).toBeUndefined();
  expect(await user.does('kubectl label node worker-1 disk=hdd')).toBe('fast');
  expect(await user.does('kubectl label node worker-2 disk=ssd')).toBeUndefined();
  expect(await user.does('kubectl delete pod huge --wait=false')).toBeUndefined();
  for (const key of ['Pod/default/fast', 'Pod/default/huge'])
    expect(await user.order({ ask: 'presentRefusals', key })).toEqual([]);
});

function claimsOf(ruling: Ruling): readonly string[] {
  if (ruling.rule === 'taint') return ruling.required.nodes.map((n) => `${n.node} ${n.taint}`);
  if (ruling.rule === 'room') return ruling.found.nodes.map((n) => `${n.node} is full`);
  if (ruling.rule !== 'nodeSelector') return [ruling.rule];
  return ruling.found.nodes.map((n) => `${n.node} has ${n.labels.join()}`);
}

function truthOf(
  pod: string,
  { name, status, schedulable, controlPlane, taints, labels }: NodeRow,
) {
  if (controlPlane || status !== 'Ready' || !schedulable) return [];
  if (taints[0]) return `Node/${name} ${taints[0]}`;
  if (pod === 'fast') return `Node/${name} has ${labels.join()}`;
  return pod === 'huge' ? `Node/${name} is full` : [];
}

it.each(sweep([1, 2, 3, 4, 5, 6], [1]))(
  '[WE5] has only true refusals of each waiting Pod while nodes change, with seed %i',
  async (seed) => {
    const user = new Lecturer();
    const random = new Prng(seed);
    await user.does(run('web', { tolerations: [{ operator: 'Exists' }] }));
    for (const [name, spec] of Object.entries(SPECS)) await user.does(run(name, spec));
    for (let step = 0; step < 16; step++) {
      const node = `worker-${1 + random.int(3)}`;
      const changes = [
        () => user.does(`kubectl label node ${node} disk=hdd${step} --overwrite`),
        () => user.does(`kubectl taint node ${node} gpu=v${step}:NoSchedule --overwrite`),
        () => user.powers(node, 'stop'),
        () => user.does(`kubectl label node ${node} disk-; kubectl taint node ${node} gpu-`),
        () => user.does(`kubectl ${random.chance(1, 2) ? 'cordon' : 'uncordon'} ${node}`),
        () => user.powers(node, 'start'),
      ];
      await changes[step % changes.length]!();
      const { nodes } = await user.order({ ask: 'rows' });
      for (const name of Object.keys(SPECS)) {
        const key = `Pod/default/${name}`;
        const rulings = await user.order({ ask: 'presentRefusals', key });
        expect(rulings.flatMap(claimsOf).sort()).toEqual(nodes.flatMap((n) => truthOf(name, n)));
        expect(rulings).toMatchObject(
          rulings.map(() => ({ outcome: 'refused', subject: { key } })),
        );
      }
    }
  },
);
