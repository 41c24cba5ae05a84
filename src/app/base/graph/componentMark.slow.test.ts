import { expect, it } from 'vitest';
import type { Fault } from '../../../engine/api/ClusterCommand.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { quorumOf } from './componentMark.ts';

it('counts only the members of etcd that run and are connected', async () => {
  const world = new LessonWorld();
  await world.order({ ask: 'start', config: scenarioConfig('default', 1), paused: true });
  const upAfter = async (fault: Fault): Promise<number> => {
    await world.order({ ask: 'command', command: { do: 'fault', fault } });
    await world.advance(0.1);
    const { components } = await world.order({ ask: 'rows' });
    return quorumOf(Object.fromEntries(components.map((row) => [row.id, row]))).up;
  };
  expect(await upAfter({ kind: 'partition', target: 'cp-1' })).toBe(2);
  expect(await upAfter({ kind: 'stop', target: 'cp-2', how: 'power' })).toBe(1);
  expect(await upAfter({ kind: 'heal', target: 'cp-1' })).toBe(2);
});
