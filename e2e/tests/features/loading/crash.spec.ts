import { expect } from '@playwright/test';
import type { KubariumError } from '../../../../src/protocol/Kubarium.ts';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';

test.use({ idleLoads: 'monaco', waitsForPage: false });

const YAML = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: kept }\n';

test('a fault of the engine is reported, loses no YAML, and the last keyframe continues', async ({
  page,
  editor,
  cluster,
  guard,
}) => {
  await page.goto('/?lang=en&seed=7&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await editor.paste(YAML);
  // A saved state in which a disk sends a message that etcd cannot handle.
  const said = await page.evaluate(async () => {
    const text = new TextDecoder().decode(await window.kubarium.snapshot());
    const broken = text.replace('\n"etcd.tick"\n', '\n"etcd.tock"\n');
    await window.kubarium.restore(new TextEncoder().encode(broken));
    return window.kubarium.advance('1s').catch((e: KubariumError) => e.code);
  });
  expect(said).toBe('Crashed');
  const note = page.getByRole('alert').filter({ hasText: 'The engine stopped' });
  await expect(note).toContainText('has no handler etcd.tock');
  await expect(editor.region.locator('.view-lines')).toContainText('kept');
  await note.getByRole('button', { name: 'Resume from the last checkpoint' }).click();
  await expect(note).toHaveCount(0);
  await expect(cluster.node('worker-1')).toBeVisible();
  expect(guard.splice(0)).toEqual([expect.stringContaining('error screen: The engine stopped')]);
});

test('a worker that hangs is reported, and a new one goes on with the stored cluster @release', async ({
  page,
  cluster,
}) => {
  await page.goto('/?lang=en&seed=7&pace=10');
  await page.evaluate(async () => {
    await window.kubarium.kubectl('run web --image=nginx');
    await window.kubarium.advance('20s');
    await window.kubarium.keep();
  });
  const engine = page.workers().find((w) => /\/worker-/.test(w.url()))!;
  await engine.evaluate(() => {
    setTimeout(() => {
      for (;;);
    });
  });
  const note = page.getByRole('alert').filter({ hasText: 'has not responded for five seconds' });
  await expect(note).toBeVisible();
  const waiting = page.evaluate(() => window.kubarium.hash().catch((e: KubariumError) => e.code));
  await note.getByRole('button', { name: 'Resume from the last checkpoint' }).click();
  expect(await waiting).toBe('Crashed');
  await expect(note).toHaveCount(0);
  await page.evaluate(async () => {
    await window.kubarium.kubectl('run next --image=nginx');
    await window.kubarium.advance('20s');
  });
  for (const pod of ['default/web', 'default/next'])
    await expect(cluster.pod(pod, 'Running')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
});

test('an exception in a reader is reported once, and the cluster runs on @release', async ({
  page,
  guard,
}) => {
  await page.goto('/?lang=en&seed=7&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  const engine = page.workers().find((w) => /\/worker-/.test(w.url()))!;
  // The repeated question for the problems becomes one on which a reader throws.
  const spoilt = await engine.evaluateHandle(() => {
    const receive = self.onmessage as (e: Pick<MessageEvent, 'data'>) => void;
    const count = { questions: 0 };
    self.onmessage = ({ data }: MessageEvent<{ order?: { ask: string } }>) => {
      if (data.order?.ask !== 'followedProblems') return receive({ data });
      count.questions++;
      receive({ data: { ...data, order: { ask: 'object', key: null } } });
    };
    return count;
  });
  const failOnceMore = async (): Promise<void> => {
    const questions = (): Promise<number> => spoilt.evaluate((count) => count.questions);
    const before = await questions();
    await page.evaluate(() => window.kubarium.advance('1s'));
    await expect.poll(questions).toBeGreaterThan(before);
  };
  const note = page.locator('[data-id="notice/failed"]');
  await failOnceMore();
  await expect(note).toContainText('An internal error');
  await expect(note).toContainText('TypeError');
  await note.getByRole('button', { name: 'Close' }).click();
  // A question is sent only after the one before it has failed.
  await failOnceMore();
  await failOnceMore();
  await expect(note).toHaveCount(0);
  expect(guard.splice(0)).toEqual([
    expect.stringContaining('TypeError'),
    expect.stringContaining('error screen: An internal error'),
  ]);
});

test('the tests notice errors in another profile too @release', async ({ browser, guard }) => {
  const other = await browser.newPage();
  await other.goto('/docs/');
  await other.evaluate(() => {
    console.error('logged');
    reportError(new Error('thrown'));
    document.body
      .appendChild(Object.assign(document.createElement('p'), { className: 'crash' }))
      .remove();
  });
  await expect.poll(() => guard.length).toBe(3);
  expect(guard.splice(0).join()).toMatch(/logged.*thrown.*error screen/s);
  await other.close();
});
