import { expect, it } from 'vitest';
import { clickId } from '../../../../testing/page/actions.ts';
import { editorText, pasteManifest } from '../../../../testing/page/editor.ts';
import { expectOne } from '../../../../testing/page/expectShown.ts';
import { openPage } from '../../../../testing/page/openPage.ts';
import { byId } from '../../../../testing/page/queries.ts';
import { task } from '../../../../testing/page/task.ts';

const pane = byId('region/example');

it("the blog shows an example and the shop's files, until Apply needs the picture", async () => {
  await openPage('/?lang=en&lesson=write-blog');
  await expectOne(task).toHaveAttribute('data-phase', 'open');
  expect(pane()).toEqual([]);
  await clickId('lesson/open-example');
  await expectOne(pane).toHaveTextContent('name: news');
  await clickId('lesson/open-earlier');
  await expectOne(pane).toHaveTextContent('stefanprodan/podinfo');
  await clickId('example/shop/ingress.yaml');
  await expectOne(pane).toHaveTextContent('host: shop.example.com');
  await expectOne(editorText).toHaveDisplayValue('');

  for (const value of ['first', 'second']) {
    await pasteManifest(
      `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: ${value}}}`,
    );
    await expectOne(pane).toBeInTheDocument();
    await clickId('button/apply');
    await expect.poll(pane).toEqual([]);
    await clickId('lesson/open-example');
  }
});
