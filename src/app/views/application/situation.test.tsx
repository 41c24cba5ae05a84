import { expect, it } from 'vitest';
import { click, clickId } from '../../../tooling/testing/page/actions.ts';
import { expectCaption } from '../../../tooling/testing/page/captions.ts';
import { expectCount, expectId, expectTexts } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { openPlace } from '../../../tooling/testing/page/places.ts';
import { byId, byRole, bySelector, byText, nth } from '../../../tooling/testing/page/queries.ts';
import {
  enterCommand,
  expectOutput,
  PLAIN_TERMINAL,
} from '../../../tooling/testing/page/terminal.ts';

it('Application folds a finished rollout, copies a Pod’s name, presents its state and names an Undo', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&details=0&view=application&paused=1', {
    stored: PLAIN_TERMINAL,
  });
  for (const [line, time] of [
    ['create deployment web --image=nginx:1.27 --replicas=2', '20s'],
    ['expose deployment web --port=80', '1s'],
    ['rollout restart deployment/web', '20s'],
  ] as const) {
    await kubarium.kubectl(line);
    await kubarium.advance(time);
  }
  // A hop that is drawn only after Present has begun would count as the presenter's first step.
  await kubarium.advance('1s');
  await expectId('button/unfold-rollout').toHaveTextContent(/Rollout web\s*done/);
  await clickId('button/unfold-rollout');
  await expectCount(byId('button/roll-back'), 1);
  await clickId('button/close-rollout');

  await openPlace('present');
  await expectCount(byId('button/leave'), 1);
  await expectCaption('Pods');
  await expectCount(bySelector('.hop-bar'), 0);
  await clickId('button/leave');

  await expectCount(byId('button/leave'), 0);
  const podName = nth(0, bySelector('.dg-suffix[data-copies]'));
  await click(podName);
  await expectCount(byText(/^Copied: web-/), 1);
  const name = await navigator.clipboard.readText();
  await expectTexts('.inside-head h2').toEqual([`${name} Pod`]);

  await clickId('tab/terminal');
  await enterCommand('echo typed');
  await clickId('button/undo');
  await expectCaption('Undone: changing deployments/web.');
  await expectOutput('note: the last change was undone');
  await clickId('tab/history');
  await clickId('button/changes');
  await expectTexts(byRole('menuitem')).toEqual([
    expect.stringContaining('creating services/web'),
    expect.stringContaining('deployments'),
  ]);
});
