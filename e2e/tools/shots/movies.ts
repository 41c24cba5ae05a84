// The README's pictures: `npm run shots -- -g movie`. Needs ffmpeg.
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { test } from '@playwright/test';
import '../../tests/fixtures/kubarium.ts';
import { openPlace } from '../../tests/fixtures/places.ts';

/** These keep each picture below 1 MB. */
const FRAMES_A_SECOND = 8;
const WIDTH = 880;

/** Fits what has been recorded so far into some seconds, because recording slows typing down. */
type Shorten = (seconds: number) => void;

/** Records the page while `act` runs, and writes `e2e/pictures/NAME.gif`. */
async function record(
  page: Page,
  name: string,
  act: (shorten: Shorten) => Promise<void>,
): Promise<void> {
  const folder = `test-results/movies/${name}`;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const times: number[] = [];
  const cdp = await page.context().newCDPSession(page);
  cdp.on('Page.screencastFrame', ({ data, metadata, sessionId }) => {
    writeFileSync(`${folder}/${times.length}.png`, Buffer.from(data, 'base64'));
    times.push(metadata.timestamp!);
    cdp.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined);
  });
  await cdp.send('Page.startScreencast', { format: 'png' });
  await act((seconds) => {
    const last = Math.max(...times);
    const scale = Math.min(1, seconds / (last - Math.min(...times)));
    for (const [n, at] of times.entries()) times[n] = last - (last - at) * scale;
  });
  await cdp.detach();
  const end = Date.now() / 1000;
  // A busy browser delivers frames out of order.
  const frames = [...times.entries()].sort((a, b) => a[1] - b[1]);
  const lines = frames.map(
    ([n, at], i) => `file ${n}.png\nduration ${((frames[i + 1]?.[1] ?? end) - at).toFixed(4)}`,
  );
  // ffmpeg ignores the duration of the last entry.
  writeFileSync(`${folder}/list.txt`, [...lines, `file ${frames.at(-1)![0]}.png`].join('\n'));
  const filter = [
    `fps=${FRAMES_A_SECOND},scale=${WIDTH}:-1:flags=lanczos,split[a][b]`,
    '[a]palettegen=max_colors=144[p]',
    '[b][p]paletteuse=dither=none:diff_mode=rectangle',
  ].join(';');
  const input = ['-f', 'concat', '-i', `${folder}/list.txt`];
  execFileSync('ffmpeg', [
    '-y',
    '-v',
    'error',
    ...input,
    '-vf',
    filter,
    `e2e/pictures/${name}.gif`,
  ]);
}

test.use({ viewport: { width: 1280, height: 760 }, storageState: { cookies: [], origins: [] } });

test('movie first-minute', async ({ page }) => {
  await page.goto('/?lang=en&theme=light');
  await page.evaluate(() => window.kubarium.ready);
  await page.waitForTimeout(2000);
  await record(page, 'first-minute', async () => {
    await page.waitForTimeout(2000);
    await page.locator('[data-id="button/apply"]').click();
    await page.getByRole('button', { name: /Make it three/ }).waitFor();
    await page.waitForTimeout(3500);
  });
});

test('movie modes', async ({ page }) => {
  await page.goto('/?lang=en&theme=light&view=traffic');
  await page.getByRole('button', { name: 'Add an example' }).click();
  const caption = page.locator('[data-id="caption"]');
  await caption.getByText('The client connects to').waitFor();
  await page.locator('[data-id="button/pace"]').click();
  await page.locator('[data-id="pace/more"]').click();
  await page.locator('[data-id="reading/fast"]').click();
  await caption.getByText('only writes them').waitFor();
  await page.getByRole('slider', { name: 'Services' }).fill('30000');
  await page.getByRole('slider', { name: 'Services' }).blur();
  await record(page, 'modes', async () => {
    await page.waitForTimeout(800);
    for (const name of ['userspace', 'iptables', 'ipvs', 'nftables', 'ebpf']) {
      await page.getByRole('radiogroup', { name: 'Mode' }).getByRole('radio', { name }).click();
      await caption.getByText(/The client (connects to|calls)/).waitFor();
      await page.locator('.path-head').waitFor();
      await page.waitForTimeout(name === 'ebpf' ? 3500 : 1500);
    }
  });
});

const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: nginx:1.27
---
`;

for (const [language, name, write] of [
  ['en', 'draft', 'Write your own'],
  ['ko', 'draft.ko', '직접 작성하기'],
] as const)
  test(`movie ${name}`, async ({ page }) => {
    const type = (text: string) => page.keyboard.type(text, { delay: 60 });
    await page.goto(`/?lang=${language}&theme=light&pace=10&details=0`);
    await page.evaluate(() => window.kubarium.ready);
    await openPlace(page, 'templates');
    await page.getByRole('dialog').getByRole('button', { name: write }).click();
    await page.locator('[data-id="draft"]').waitFor();
    await page.locator('.monaco-editor').first().click();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.evaluate((text) => navigator.clipboard.writeText(text), DEPLOYMENT);
    await page.keyboard.press('ControlOrMeta+v');
    await page.locator('[data-draft="new"]').first().waitFor();
    await page.waitForTimeout(1000);
    await record(page, name, async (shorten) => {
      await page.waitForTimeout(1000);
      await type('apiVersion: v1\nkind: Service\nmetadata:\nname: web\n');
      await page.keyboard.press('Backspace');
      await type('spec:\nports:\n- port: 80\n');
      for (let level = 0; level < 2; level++) await page.keyboard.press('Backspace');
      await type('selector:\napp: wbe');
      const fix = page.locator('[data-id="fix/selector-matches-nothing"]');
      await fix.waitFor();
      shorten(8);
      await page.waitForTimeout(3000);
      await fix.click();
      await page.locator('.problem').first().waitFor({ state: 'detached' });
      await page.waitForTimeout(2500);
      await page.locator('[data-id="button/apply"]').click();
      await page.waitForTimeout(3500);
    });
  });
