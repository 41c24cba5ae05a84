import { expect, it, onTestFinished, vi } from 'vitest';
import { click, clickId } from '../../../tooling/testing/page/actions.ts';
import { editor, editorText, pasteManifest } from '../../../tooling/testing/page/editor.ts';
import { expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { InProcessWorker } from '../../../tooling/testing/page/InProcessWorker.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import {
  button,
  byId,
  byRole,
  bySelector,
  textsOf,
} from '../../../tooling/testing/page/queries.ts';
import { chooseInTask, task } from '../../../tooling/testing/page/task.ts';

it('Do it for me shows its solution in the editor, and Undo takes it back', async () => {
  await openPage('/?lang=en&lesson=node-port&pace=10&details=0');
  await expectOne(editorText).toHaveDisplayValue(/type: ClusterIP/);
  await expectOne(task).toHaveAttribute('data-phase', 'open');
  await chooseInTask('help');
  await expect
    .poll(() => textsOf(bySelector('.lit-line', editor)).map((line) => line.trim()))
    .toEqual(['type: NodePort', 'nodePort: 30080']);
  await click(button('Undo'));
  await expectOne(editorText).toHaveDisplayValue(/type: ClusterIP/);
});

it('no draft runs ahead in a lesson', async () => {
  const post = vi.spyOn(InProcessWorker.prototype, 'postMessage');
  onTestFinished(() => post.mockRestore());
  const { kubarium } = await openPage('/?lang=en&lesson=first-deployment');
  await expectOne(task).toHaveAttribute('data-phase', 'open');
  await clickId('tab/application');
  await pasteManifest(`apiVersion: v1
kind: Pod
metadata: { name: web }
spec: { containers: [{ name: web, imgae: "nginx:1.27" }] }
`);
  await expectOne(byRole('list', 'Notes', editor)).toHaveTextContent('imgae');
  await kubarium.shown();
  expect(byId('picture/draft')()).toEqual([]);
  const orders = post.mock.calls.flatMap(([sent]) => (sent.type === 'order' ? [sent.order] : []));
  expect(orders.length).toBeGreaterThan(0);
  expect(orders.filter((order) => order.ask === 'fork' && order.purpose === 'draft')).toEqual([]);
});
