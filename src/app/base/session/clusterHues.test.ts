import { expect, it } from 'vitest';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { adoptHues, restoreHues, workloadNamed } from '../stores/workloads.ts';
import { clusterHues } from './clusterHues.ts';

const hueOf = (name: string): number => workloadNamed('default', name).hue;

it("gives another page the hues of a cluster's workloads, and no other names", async () => {
  const world = new LessonWorld();
  await world.order({ ask: 'start', config: scenarioConfig('default', 1), paused: true });
  await world.type(
    'kubectl create deploy idle --image=nginx --replicas=0; kubectl run solo --image=nginx',
  );
  const [, solo, idle] = ['private', 'solo', 'idle'].map(hueOf);
  const hues = await clusterHues(world.order);
  expect(hues).toEqual({ 'default/solo': solo, 'default/idle': idle });
  restoreHues({ shown: [['default/idle', 6]] });
  adoptHues(hues);
  expect(['idle', 'solo'].map(hueOf)).toEqual([idle, solo]);
});

it.each([null, 'text', { 'default/a': 7 }, { 'default/a': '1);' }])(
  'ignores the hues %j',
  (hues) => {
    restoreHues({ shown: [] });
    adoptHues(hues);
    expect(hueOf('a')).toBe(1);
  },
);
