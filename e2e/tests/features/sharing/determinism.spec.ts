import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { loadEngine } from '../../fixtures/loadEngine.ts';
import { PRESET_HASH, presetHashInNode } from '../../fixtures/presetHash.ts';
import { test } from '../../fixtures/test.ts';

test.use({ waitsForPage: false });

const POD = `apiVersion: v1
kind: Pod
metadata: { name: ubuntu }
spec:
  containers: [{ name: ubuntu, image: "ubuntu:20.04" }]
`;

for (const pace of [1, 'max'] as const) {
  test(`the same seed and commands give Node's hash at pace ${pace}`, async ({ page }) => {
    await page.goto('/?lang=en&seed=11&paused=1');
    const { url, hash } = await page.evaluate(
      async ([yaml, fast]) => {
        await window.kubarium.ready;
        await window.kubarium.play(fast);
        await window.kubarium.apply(yaml);
        await window.kubarium.pause();
        await window.kubarium.advance('45s');
        const reader = new FileReader();
        const read = new Promise((done) => reader.addEventListener('load', done));
        reader.readAsDataURL(new Blob([new Uint8Array(await window.kubarium.snapshot())]));
        await read;
        return { url: reader.result as string, hash: await window.kubarium.hash() };
      },
      [POD, pace] as const,
    );
    const bytes = Buffer.from(url.slice(url.indexOf(',') + 1), 'base64');
    expect((await loadEngine()).replayedHash(bytes)).toBe(hash);
  });
}

test("a preset has Node's hash", async ({ page }) => {
  await page.goto('/?lang=en&paused=1');
  expect(await presetHashInNode()).toMatch(/^[0-9a-f]{16}$/);
  expect(await page.evaluate(PRESET_HASH)).toBe(await presetHashInNode());
});
