import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';

test.use({ waitsForPage: false });

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: "nginx:1.27" }]
`;

test.describe('the automation contract', () => {
  test.beforeEach(async ({ page }) => {
    await page.goto('/?lang=en&seed=7&paused=1');
    await page.evaluate(() => window.kubarium.ready);
  });

  test('applies, advances, shows and traces while paused, and waits not a step too far', async ({
    page,
    cluster,
  }) => {
    const before = await page.evaluate(() => window.kubarium.now());
    const { results, commandId } = await page.evaluate((y) => window.kubarium.apply(y), POD);
    expect(results.map((r) => [r.key, r.verb])).toEqual([['Pod/default/web', 'created']]);
    const after = await page.evaluate(() => window.kubarium.now());
    expect(after).toBeGreaterThan(before);
    expect(await page.evaluate(() => window.kubarium.now())).toBe(after);
    const later = await page.evaluate(() => window.kubarium.advance('10s'));
    expect(later).toBe(after + 10_000);

    const rows = await page.evaluate((root) => window.kubarium.trace({ root }), commandId);
    expect(rows.length).toBeGreaterThan(10);
    expect(new Set(rows.map((r) => r.root)).size).toBe(1);
    expect(rows.some((r) => r.kind === 'raft')).toBe(true);

    const drawn = await page.evaluate(async () => {
      await window.kubarium.advance('20s');
      await window.kubarium.shown();
      return document.querySelector('[data-id="Pod/default/web"]')?.ariaLabel;
    });
    expect(drawn).toContain('Running');
    await expect(cluster.pod('default/web', 'Running, 1/1 ready')).toBeVisible();
    const { stdout } = await page.evaluate(() => window.kubarium.kubectl('kubectl get pod web'));
    expect(stdout).toMatch(/web +1\/1 +Running +0 /);

    const run = (line: string) =>
      page.evaluate(async (l) => {
        const { stdout, stderr, exitCode } = await window.kubarium.kubectl(l);
        return { said: stdout + stderr, exitCode, now: await window.kubarium.now() };
      }, line);
    const made = await run('create deployment shop --image=nginx:1.27 --replicas=3');
    const out = await run('rollout status deployment/shop');
    expect(out.said).toMatch(/successfully rolled out\n$/);
    expect(out.now - made.now).toBeLessThan(30_000);
    const ready = await run('wait --for=condition=Ready pod -l app=shop --timeout=1m');
    expect(ready.said.match(/condition met/g)).toHaveLength(3);
    expect(ready.now - out.now).toBeLessThan(1000);
    const late = await run('wait --for=delete deployment/shop --timeout=5s');
    expect(late).toMatchObject({ exitCode: 1 });
    expect(late.said).toContain('timed out waiting for the condition on deployments/shop');
    expect(late.now - ready.now).toBeGreaterThanOrEqual(5000);
    expect(late.now - ready.now).toBeLessThan(5100);
  });

  test('distinguishes refusals from bad arguments, and repeats a hash from a snapshot', async ({
    page,
  }) => {
    const yaml = POD.replace('name: web', 'name: 파드');
    const { results } = await page.evaluate((y) => window.kubarium.apply(y), yaml);
    expect(results[0]).toMatchObject({ verb: 'failed', status: 422 });
    expect(results[0]!.message).toContain('metadata.name: Invalid value: "파드"');
    const code = await page.evaluate(() =>
      window.kubarium.advance('soon').then(
        () => 'resolved',
        (e: { code: string }) => e.code,
      ),
    );
    expect(code).toBe('BadArgument');

    const first = await page.evaluate(async (y) => {
      const bytes = await window.kubarium.snapshot();
      await window.kubarium.apply(y);
      await window.kubarium.advance('1m');
      const hash = await window.kubarium.hash();
      await window.kubarium.restore(bytes);
      await window.kubarium.apply(y);
      await window.kubarium.advance('1m');
      return [hash, await window.kubarium.hash()];
    }, POD);
    expect(first[1]).toBe(first[0]);
    expect(first[0]).toMatch(/^[0-9a-f]{16}$/);
  });
});
