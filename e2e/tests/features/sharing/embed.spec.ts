import { readFileSync } from 'node:fs';
import type { FrameLocator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test as base } from '../../fixtures/guardedTest.ts';
import { builtFile, StaticHost } from '../../fixtures/StaticHost.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

test('a live block: the cluster and its caption, without the tools', async ({ page, cluster }) => {
  await page.goto('/?lang=en&seed=1&embed=canvas&pace=10');
  await expect(cluster.node('worker-3')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Editor' })).toHaveCount(0);
  await page.evaluate(async () => {
    await window.kubarium.ready;
    await window.kubarium.kubectl('create deployment web --image=nginx:1.27');
  });
  await expect(cluster.pod('default/web-.*', 'Running')).toBeVisible({ timeout: 30_000 });
});

/** Opens HTML on another origin whose policy allows only Kubarium's script and frame. */
const foreign = base.extend<{ show: (html: string) => Promise<void> }>({
  show: async ({ page, baseURL }, use) => {
    const blog = new StaticHost();
    const policy = `default-src 'none'; script-src ${baseURL}; frame-src ${baseURL}; require-trusted-types-for 'script'`;
    blog.headers = { 'Content-Security-Policy': policy };
    const address = await blog.start();
    await use(async (html) => {
      blog.read = () => `<!doctype html>${html.replaceAll('/kubarium/', baseURL!)}`;
      await page.goto(address);
    });
    blog.stop();
  },
});

async function scrollToBlock(page: Page, n: number): Promise<FrameLocator> {
  const frame = page.locator('iframe').nth(n);
  await frame.evaluate((element) => element.scrollIntoView());
  return frame.contentFrame();
}

const pod = (block: FrameLocator, name: string) =>
  block.getByRole('listitem', { name: new RegExp(`^Pod default/${name}`) });

foreign(
  'five blocks start when seen, pause when hidden and follow the theme',
  async ({ page, show }) => {
    const engines = () => page.workers().filter((w) => /\/worker-/.test(w.url())).length;
    const blocks = [
      'panels="map"',
      'panels="why" template="too-large"',
      'panels="editor" steps="open=nginx" pace="10"',
      'panels="controlplane" start="click"',
      'panels="traffic"',
    ];
    await page.setViewportSize({ width: 336, height: 500 });
    await show(
      `<script src="/kubarium/embed.js"></script>${blocks.map((b) => `<p><kubarium-cluster scenario="small" ${b}></kubarium-cluster></p>`).join('')}`,
    );
    const map = await scrollToBlock(page, 0);
    await expect(map.getByRole('listitem', { name: 'Node worker-1, Ready' })).toBeVisible();
    await expect(map.getByRole('main')).not.toContainText('Apply');
    expect(engines()).toBe(1);
    await expect(map.locator('html')).toHaveAttribute('data-theme', 'light');
    await page.evaluate(() => (document.body.style.color = 'oklch(0.9 0 0)'));
    await expect(map.locator('html')).toHaveAttribute('data-theme', 'dark');
    await map.getByRole('button', { name: 'worker-1' }).click();
    await expect(map.getByRole('region', { name: 'Inspector' })).toContainText('worker-1');

    const why = await scrollToBlock(page, 1);
    await expect(why.locator('[data-id="region/why"]')).toContainText('Insufficient');
    await expect(why.getByRole('link', { name: 'Open in Kubarium' })).toHaveAttribute(
      'href',
      /\?template=too-large&scenario=small&panel=why/,
    );
    await expect(map.locator('[data-id="button/play"]')).toHaveAttribute('aria-label', 'Play');

    const editor = await scrollToBlock(page, 2);
    await editor.getByRole('tab', { name: 'Editor' }).click();
    await expect(editor.getByRole('region', { name: 'Editor' })).toContainText('nginx.yaml');
    await editor.getByRole('button', { name: 'Apply' }).click();
    await editor.getByRole('tab', { name: 'Cluster' }).click();
    await expect(pod(editor, 'nginx')).toBeVisible();

    const controlPlane = await scrollToBlock(page, 3);
    await controlPlane.getByRole('button', { name: 'Start the cluster' }).click();
    await expect(controlPlane.getByRole('region', { name: 'Control plane' })).toContainText('cp-1');

    const traffic = await scrollToBlock(page, 4);
    await expect(traffic.getByRole('region', { name: 'Traffic lab' })).toContainText(
      'No requests yet',
    );
    for (const block of [map, why, editor, controlPlane, traffic]) {
      expect(await block.getByRole('main').evaluate((main) => main.scrollWidth - innerWidth)).toBe(
        0,
      );
    }
    await scrollToBlock(page, 0);
    await expect(map.getByRole('button', { name: 'Pause' })).toBeVisible();
  },
);

foreign(
  'the HTML that each recipe generates runs its manifest @release',
  async ({ page, show }) => {
    for (const name of ['hugo', 'docusaurus', 'mdx']) {
      const html = readFileSync(
        new URL(`../../../recipes/${name}/built.html`, import.meta.url),
        'utf8',
      );
      // The host's policy would report the generator's own inline styles.
      await show(html.replaceAll(/ style=("[^"]*"|[^\s>]+)/g, ''));
      const block = await scrollToBlock(page, 0);
      await expect(pod(block, `${name}, Running`)).toBeVisible();
      await expect(block.getByRole('alert')).toHaveCount(0);
    }
    // The wheel over the map scrolls the host.
    await page.evaluate(() => (document.body.style.height = '300vh'));
    await page.mouse.move(300, 400);
    await page.mouse.wheel(0, 300);
    await page.waitForFunction(() => scrollY > 0);
  },
);

foreign('what Copy embed gives works in another page', async ({ page, show }) => {
  await page.goto('/?scenario=small&paused=1');
  await chooseEntry(page, 'share/link');
  await page.getByRole('tab', { name: 'Copy embed' }).click();
  await page.getByLabel('pace=').selectOption('10');
  const copy = async (form: string): Promise<string> => {
    await page.getByRole('radiogroup', { name: 'Format' }).getByText(form).click();
    return page.getByLabel('Text to copy').inputValue();
  };
  expect(await copy('Markdown')).toMatch(
    /^\[!\[Open in Kubarium]\(\S+badge\.svg\)]\(\S+#apply=\S+\)$/,
  );
  await show((await copy('iframe')) + (await copy('Component')));
  for (const n of [0, 1]) await expect(pod(await scrollToBlock(page, n), 'ubuntu')).toBeVisible();
});

foreign(
  'a terminal shows the output of its steps; a lesson shows its task @release',
  async ({ page, show }) => {
    await show(`<script src="/kubarium/embed.js"></script>
    <kubarium-cluster panels="terminal" scenario="small" do="kubectl get nodes" height="300"></kubarium-cluster>
    <kubarium-cluster lesson="raft"></kubarium-cluster>`);
    const [terminal, lesson] = [0, 1].map((n) => page.locator('iframe').nth(n).contentFrame());
    await expect(terminal!.getByRole('region', { name: 'Terminal' })).toContainText('worker-1');
    await expect(lesson!.locator('[data-id="region/task"]')).toBeVisible();
    expect(await page.evaluate(() => [scrollY, document.activeElement?.tagName])).toEqual([
      0,
      'BODY',
    ]);
  },
);

foreign(
  'a narrow block takes its height and leaves Apply to the reader @release',
  async ({ page, show }) => {
    await page.setViewportSize({ width: 376, height: 1200 });
    await show(`<script src="/kubarium/embed.js"></script>
    <kubarium-cluster scenario="small" pace="10" height="auto" apply="reader" figure template="nginx"></kubarium-cluster>`);
    const block = await scrollToBlock(page, 0);
    await block.getByRole('button', { name: 'Apply' }).click();
    await expect(block.getByRole('region', { name: 'Editor' })).toContainText('pod/nginx created');
    await expect(pod(block, 'nginx')).toBeInViewport();
    await expect(block.getByRole('button', { name: 'Pause' })).toHaveCount(0);
    const spare = () => block.getByRole('main').evaluate((m) => innerHeight - m.clientHeight);
    await expect.poll(async () => Math.abs(await spare())).toBeLessThanOrEqual(1);
  },
);

foreign('each small figure answers its control', async ({ page, show }) => {
  test.slow();
  await page.setViewportSize({ width: 696, height: 300 });
  const names = ['room', 'election', 'rollout', 'probe'];
  await show(
    `<script src="/kubarium/embed.js"></script>${names.map((n) => `<kubarium-cluster panels="${n}" start="click"></kubarium-cluster>`).join('')}`,
  );
  const start = async (name: string) => {
    const block = await scrollToBlock(page, names.indexOf(name));
    await block.getByRole('button', { name: 'Start the cluster' }).click();
    const choose = (control: number, value: string) =>
      block
        .locator(`[data-control="${control}"]`)
        .getByRole('radio', { name: value, exact: true })
        .check();
    return { block, choose, main: block.getByRole('main') };
  };

  const room = await start('room');
  await expect(room.main).toContainText('The Pod fits on several nodes');
  await expect(room.main).toHaveAccessibleName(
    'A resource request compared with free node capacity',
  );
  await room.choose(0, '2');
  await expect(room.main).toContainText('Only worker-2 has enough room');
  await room.choose(0, '3');
  await expect(room.main).toContainText('A Pod cannot be split across nodes');

  const election = await start('election');
  await election.block.getByRole('button', { name: /Power off the leader/ }).click();
  await expect(election.block.locator('[data-id="scene/facts"]')).toContainText('powered off');

  const rollout = await start('rollout');
  await expect(rollout.main).toContainText(/Done in \d+ s/);
  await expect(rollout.main).toHaveAccessibleName('The two limits of a rollout');
  await rollout.choose(1, '0');
  await expect(rollout.main).toContainText('may not be 0 when `maxSurge` is 0');
  await rollout.choose(1, '2');
  await expect(rollout.main).toContainText('at most 6 Pods');

  const probe = await start('probe');
  await expect(probe.main).toContainText('the Service stops sending it requests');
  await expect(probe.main).toHaveAccessibleName('A readiness probe under traffic');
  await probe.choose(1, '1');
  await expect(probe.main).toContainText('Not ready after 1 failed readiness probe');
  expect(await probe.main.evaluate(() => 'kubarium' in window)).toBe(false);
});

foreign(
  'the blocks of the example post open in a column of a blog @release',
  async ({ page, show }) => {
    test.slow();
    const guide = readFileSync(new URL('../../../../src/docs/embeds.md', import.meta.url), 'utf8');
    await page.setViewportSize({ width: 696, height: 400 });
    await show(/## An example post[^]*?```html\n([^]*?)```/.exec(guide)![1]!);
    await expect(page.locator('iframe')).toHaveCount(6);
    const map = await scrollToBlock(page, 0);
    await expect(map.locator('[data-id="Node/worker-3"]')).toBeVisible();

    const write = await scrollToBlock(page, 1);
    const caption = write.locator('[data-id="caption"]');
    await expect(caption).toContainText('All 3 API servers are active');
    for (const key of ['Enter', 'ArrowRight', 'ArrowRight'])
      await write.getByRole('button', { name: 'Next' }).press(key);
    await expect(caption).toContainText(
      'A majority (2 of 3 members, including the leader) has the entry',
    );
    await write.getByText('Two are off').click();
    await expect(write.locator('[data-id="figure/place"]')).toHaveText('1/4');
    await expect(write.getByRole('row', { name: /powered off/ })).toHaveCount(2);

    const service = await scrollToBlock(page, 2);
    await expect(pod(service, 'web-.*Running')).toHaveCount(3);
    await expect(service.getByRole('main')).toContainText('kube-proxy');
    for (const [i, mode] of ['userspace', 'iptables', 'ipvs'].entries()) {
      const path = await scrollToBlock(page, 3 + i);
      await expect(path.locator('[data-id="path/hops"]')).toBeAttached();
      await expect(path.getByRole('main')).toContainText(mode);
    }
  },
);

base('no block scrolls a host of its own origin or takes its focus @release', async ({ page }) => {
  const blocks = [
    'panels="map"',
    'panels="application" show="Pod/default/web" do="kubectl run web --image=nginx" wait="10s"',
    'panels="editor,terminal" steps="open=nginx"',
    'panels="path"',
  ];
  const blog = new StaticHost();
  const html = `<!doctype html><script src="embed.js"></script><input autofocus><div style="height:560px"></div>
    ${blocks.map((b) => `<kubarium-cluster lang="en" scenario="small" ${b}></kubarium-cluster>`).join('')}`;
  blog.read = (name) => (name === 'blog.html' ? html : builtFile(name));
  await page.setViewportSize({ width: 680, height: 600 });
  await page.goto(`${await blog.start()}blog.html`);
  const drawn = [
    '[data-id="Node/worker-1"]',
    '[data-id="container/web"]',
    '.xterm',
    '[data-id="path/hops"]',
  ];
  const scrolled = () => page.evaluate(() => window.scrollY);
  let top = 0;
  for (const [i, selector] of drawn.entries()) {
    const frame = page.locator('iframe').nth(i);
    if (i > 0) {
      // Only the block's top edge is in view.
      await frame.evaluate((e) => window.scrollBy(0, e.getBoundingClientRect().top - 560));
      top = await scrolled();
    }
    await expect(frame.contentFrame().locator(selector)).toBeAttached();
    expect(await scrolled()).toBe(top);
    await expect(page.locator('input')).toBeFocused();
  }
  // The blocks may still be downloading from this host.
  await page.close();
  blog.stop();
});
