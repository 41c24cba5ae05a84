import { expect, it } from 'vitest';
import { clickId, fill, pressOn, selectOption } from '../../../../tooling/testing/page/actions.ts';
import { editor } from '../../../../tooling/testing/page/editor.ts';
import { expectCount, expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { byId, textsOf } from '../../../../tooling/testing/page/queries.ts';
import { enterCommand, PLAIN_TERMINAL } from '../../../../tooling/testing/page/terminal.ts';
import { exposedApp } from '../../../../tooling/testing/exposedApp.ts';

it('an opened Service shows who can reach it, and its inputs change the manifest', async () => {
  const { kubarium, user } = await openPage('/?lang=en&seed=1&paused=1&pace=1&panel=terminal', {
    stored: PLAIN_TERMINAL,
  });
  /** Advances the clock until a change has been applied and a caller shows it. */
  const expectResult = (caller: string, text: string) =>
    expect
      .poll(async () => {
        await kubarium.advance('2s');
        return textsOf(byId(`service/caller/${caller}`)).join();
      })
      .toContain(text);
  await kubarium.apply(exposedApp());
  await kubarium.advance('60s');
  await enterCommand('curl web');
  await clickId('terminal/service');
  await expectId('service/caller/client').toHaveAccessibleName(
    'Cluster, Pod client, web:80: 200 OK. Send again',
  );
  await expectId('service/caller/you').toHaveTextContent('closed');

  await pressOn(byId('service/add/NodePort'), '{Enter}');
  await expectResult('you', '200 OK');
  await expectOne(editor).toHaveTextContent('NodePort');
  await clickId('service/add/forward');
  await expectResult('forward', '200 OK');

  await fill(byId('service/targetPort'), '3000');
  await user.keyboard('{Enter}');
  await expectResult('you', 'refused');
  await expectId('service/callout').toHaveTextContent('nginx listens on 8080');
  await expectId('service/caller/forward').toHaveTextContent('200 OK');
  await clickId('button/undo');
  await expectResult('you', '200 OK');
  await expectCount(byId('editor/differs'), 0);

  await clickId('service/stop-forward');
  await expectId('service/add/forward').toBeVisible();
  await selectOption(byId('service/type'), 'ClusterIP');
  await expectResult('you', 'closed');
  await clickId('service/packets');
  await expect.poll(() => location.href).toContain('view=traffic');
});
