import { expect, it } from 'vitest';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { helmRollback } from './helmRollback.ts';

it('rolls back with Helm only what Helm has changed last', async () => {
  const world = new LessonWorld();
  world.boot({ cluster: 'small', seed: 1 });
  const key = 'Deployment/default/web';
  const after = async (line: string, namespace = 'default') => {
    await world.type(line);
    await world.advance(2);
    const objects = await world.order({ ask: 'currentObjects', keys: [key] });
    return helmRollback(objects[key], namespace);
  };
  await after('helm create web && helm install web ./web');
  expect(await after('kubectl rollout restart deploy/web')).toBeUndefined();
  expect(await after('helm upgrade web ./web --set image.tag=1.28')).toBe('helm rollback web');
  expect(await after('kubectl label deploy/web a=b', 'dev')).toBe('helm rollback web -n default');
  expect(await after('kubectl set image deploy/web web=nginx:1.29')).toBeUndefined();
}, 60_000);
