import { expect } from '@playwright/test';
import './fixtures/kubarium.ts';
import { test } from './fixtures/test.ts';

const YAML = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: kept }\n';

test('a fault of the engine is reported, loses no YAML, and the last keyframe continues', async ({
  page,
  editor,
  cluster,
}) => {
  await page.goto('/?lang=en&seed=7&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await editor.paste(YAML);
  // A saved state in which a disk sends a message that etcd cannot handle.
  const said = await page.evaluate(async () => {
    const text = new TextDecoder().decode(await window.kubarium.snapshot());
    const broken = text.replace('\n"etcd.tick"\n', '\n"etcd.tock"\n');
    await window.kubarium.restore(new TextEncoder().encode(broken));
    return window.kubarium.advance('1s').catch((e: { code: string }) => e.code);
  });
  expect(said).toBe('Crashed');
  const note = page.getByRole('alert').filter({ hasText: 'The engine stopped' });
  await expect(note).toContainText('has no handler etcd.tock');
  await expect(editor.region.locator('.view-lines')).toContainText('kept');
  await note.getByRole('button', { name: 'Go on from the last keyframe' }).click();
  await expect(note).toHaveCount(0);
  await expect(cluster.node('worker-1')).toBeVisible();
});
