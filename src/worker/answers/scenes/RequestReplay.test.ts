import { expect, it } from 'vitest';
import type { ApiCall } from '../../../engine/api/Request.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { bootDriver } from '../../../clients/library/bootDriver.ts';
import { RequestReplay } from './RequestReplay.ts';

it('[WO44] reports the steps of one request, which its id and its client identify together', async () => {
  const driver = bootDriver({ controlPlanes: 1, nodes: 1 });
  await driver.sleep(SECOND);
  const path = '/api/v1/namespaces/default/configmaps';
  await driver.request({ method: 'POST', path, body: { metadata: { name: 'settings' } } });
  const { trace } = driver.run.cluster.sim;
  const replay = RequestReplay.of(driver.run, { row: trace.marks().caused - 1 })!;
  expect([replay.client, replay.request.verb]).toEqual(['kubectl', 'POST']);

  const steps: string[] = [];
  const calls: ApiCall[] = [];
  replay.witness((note, call) => {
    steps.push(note.step);
    calls.push(call);
  });
  while (replay.step());
  expect(steps.splice(0)).toEqual([
    'authorized',
    'defaulted',
    'admitted',
    'validated',
    'sent',
    'answered',
  ]);

  // Each client numbers its own requests, so another client may use the same id.
  const call = calls[0]!;
  const witness = replay.cluster.apiServers[0]!.apiServer.witness!;
  witness({ ...call, client: call.client + 1 }, { step: 'authorized' });
  witness({ ...call, id: call.id + 1 }, { step: 'admitted' });
  witness({ ...call }, { step: 'validated' });
  expect(steps).toEqual(['validated']);
  expect(RequestReplay.of(driver.run, { row: trace.marks().caused })).toBeUndefined();
});
