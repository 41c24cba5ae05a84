import { expect, it } from 'vitest';
import { click, clickId, fill } from '../../../../testing/page/actions.ts';
import { expectCaption } from '../../../../testing/page/captions.ts';
import {
  expectCount,
  expectId,
  expectOne,
  expectTexts,
} from '../../../../testing/page/expectShown.ts';
import { openPage } from '../../../../testing/page/openPage.ts';
import { byId, byRole } from '../../../../testing/page/queries.ts';
import { PLAIN_TERMINAL } from '../../../../testing/page/terminal.ts';
import SHOP from '../../../../scenarios/templates/shop.yaml?raw';

it('a load spreads over the Pods, goes on through a rollout, and stops from any view', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&paused=1&details=0&view=application', {
    stored: PLAIN_TERMINAL,
  });
  await kubarium.kubectl('minikube addons enable ingress');
  await kubarium.advance('1s');
  await kubarium.apply(SHOP);
  await kubarium.advance('60s');

  await fill(byId('browser/address'), 'books.example.com/books/');
  await clickId('browser/load');
  await expectId('browser/load').toHaveTextContent(/^Stop$/);
  await kubarium.pause();
  await kubarium.advance('11s');
  await expectOne(byRole('region', 'What the browser received')).toHaveTextContent(
    /received200\d+ requestsmedian/,
  );
  await expectId('load-meter').toHaveTextContent('20 requests/s');
  await expectId('load-status').toHaveTextContent('100% 2xx');
  await expectId('stream').toHaveAttribute('data-motion', 'still');
  const half = expect.stringContaining('50');
  await expectTexts('[data-id^="Pod/bookshop/web-"] .load-share').toEqual([half, half]);
  await expectCaption('Service catalog spreads 20 calls per second over 2');

  await kubarium.kubectl('set image -n bookshop deploy/web nginx=nginx:1.277');
  await kubarium.advance('2s');
  const panel = byRole('region', 'Rollout of web');
  await expectCount(byRole('row', /Old ReplicaSet.*receives traffic/, panel), 2);
  await expectCount(byRole('row', /New ReplicaSet.*no traffic/, panel), 1);
  await clickId('button/close-rollout');
  await expectId('rollout-bar/Deployment/bookshop/web').toHaveTextContent('2 old · 0 new · 1');
  await clickId('button/unfold-rollout');
  await expectOne(panel).toHaveTextContent('at most 3 Pods');
  await clickId('button/roll-back');
  await expectOne(panel).toHaveTextContent(/1\.277\s*→\s*1\.27/);

  await click(byRole('tab', /^Cluster$/));
  await clickId('button/stop-load');
  await expectCount(byId('button/stop-load'), 0);
});
