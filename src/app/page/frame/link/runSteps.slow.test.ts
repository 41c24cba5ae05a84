import { expect, it, vi } from 'vitest';
import { scenarioConfig } from '../../../../course/scenarios/scenarios.ts';
import { connectSession } from '../../../../tooling/testing/connectSession.ts';
import { HandClock } from '../../../../tooling/testing/HandClock.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useLink } from '../../../base/link/linkStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { noteFileWork, useWork } from '../../../base/stores/workStore.ts';
import { runSteps } from './runSteps.ts';

vi.stubGlobal('window', new EventTarget());
// The editor stores its files after a delay.
pageClock.inject(new HandClock());

const world = new LessonWorld();
connectSession(world);
await world.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });

const MAPS = '/api/v1/namespaces/default/configmaps';
const map = (name: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;

it('reports a refused manifest at its line and runs the later steps', async () => {
  const before = world.now;
  const problems = await runSteps([
    { name: 'apply', value: map('Bad') },
    { name: 'wait', value: '5s' },
    { name: 'apply', value: map('good') },
    { name: 'open', value: map('unapplied') },
  ]);
  expect(problems).toMatchObject([{ value: map('Bad'), reason: 'refused', detail: '4' }]);
  expect(Math.floor((world.now - before) / 1e6)).toBe(5);
  const list = await world.transport.request({ method: 'GET', path: MAPS });
  expect(list.body).toMatchObject({
    items: ['good', 'kube-root-ca.crt'].map((name) => ({ metadata: { name } })),
  });
  expect(useEditor.getState().files.map((f) => f.text)).toEqual(
    ['Bad', 'good', 'unapplied'].map(map),
  );
});

it('runs no further step after Stop', async () => {
  const before = world.now;
  const done = runSteps([
    { name: 'wait', value: '1s' },
    { name: 'wait', value: '1m' },
  ]);
  useLink.getState().running!.stop();
  expect(await done).toEqual([]);
  expect([world.now - before, useLink.getState().running]).toEqual([1e6, undefined]);
});

it("counts changes as the link's until the user drops something", async () => {
  const running = runSteps([{ name: 'wait', value: '1s' }]);
  noteFileWork();
  expect(useWork.getState().files).toBe(false);
  window.dispatchEvent(new Event('drop'));
  noteFileWork();
  expect(useWork.getState().files).toBe(true);
  await running;
});
