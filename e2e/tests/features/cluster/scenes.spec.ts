import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { expectCaptionAfter } from '../../fixtures/expectCaptionAfter.ts';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';

test.use({ waitsForPage: false, viewport: { width: 1280, height: 720 } });

const ELECTION = [
  'Normally, the leader sends a heartbeat every 0.1 s.',
  'cp-2 is powered off, so the election timers count down.',
  'times out first and requests a pre-vote',
  'starts an election and votes for itself.',
  'is the new leader.',
];
const LEASE = [
  'Before the takeover, only one scheduler is active',
  'cp-2 is powered off and cannot renew the Lease.',
  'The Lease has expired.',
  'acquires the Lease by updating it first.',
];
const EVEN = [
  'A write must reach 2 of 3 members',
  'Each cluster keeps working with 1 of its members down.',
  'Neither cluster accepts writes with 2 of its members down',
];

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

/**
 * Opens a paused cluster and powers off cp-2, which leads etcd and has the scheduler's Lease. The
 * button `press` is pressed at once, before the frame with the fault has reached the page.
 */
async function loseLeader(page: Page, query: string, then: string, press = ''): Promise<void> {
  await page.goto(`/?lang=en&seed=1&paused=1${query}`);
  await byId(page, 'button/present').waitFor();
  if (press) {
    await byId(page, 'button/present').click();
    await byId(page, press).waitFor();
  }
  await page.evaluate(
    async ([time, id]) => {
      const { kubarium } = window;
      await kubarium.ready;
      await kubarium.advance('10s');
      await kubarium.fault({ kind: 'stop', target: 'cp-2', how: 'power' });
      await kubarium.advance(time);
      if (id === '') await kubarium.shown();
      else document.querySelector<HTMLElement>(`[data-id="${id}"]`)!.click();
    },
    [then, press] as const,
  );
}

/** Runs in the page. Returns the size on the screen of the smallest text in a scene, px. */
function smallestText(picture: HTMLElement): number {
  const scale = picture.getBoundingClientRect().width / picture.offsetWidth;
  const sizes = [...picture.querySelectorAll('*')]
    .filter((el) => [...el.childNodes].some((n) => n instanceof Text && n.data.trim() !== ''))
    .map((el) => {
      const own = el instanceof SVGGraphicsElement ? el.getScreenCTM()!.a : scale;
      return parseFloat(getComputedStyle(el).fontSize) * own;
    });
  return Math.min(...sizes);
}

/** Presses a key once for each caption. */
async function walk(page: Page, key: string, captions: readonly string[]): Promise<void> {
  for (const caption of captions) {
    await page.keyboard.press(key);
    await expect(byId(page, 'caption')).toContainText(caption);
    const picture = page.locator('.stage-picture');
    await expect.poll(() => picture.evaluate(smallestText)).toBeGreaterThanOrEqual(20);
  }
}

test('in a presentation each beat of the election, the Lease and even numbers is one press', async ({
  page,
}) => {
  await loseLeader(page, '', '2s', 'present/screen');
  await expect(page.getByRole('main')).toHaveAttribute('aria-busy', 'false');
  await expect(byId(page, 'caption')).toContainText('You power off cp-2');
  await expect(byId(page, 'Node/cp-2')).toHaveCSS('opacity', '1');
  for (const node of ['cp-1', 'cp-2', 'cp-3'])
    await expect(byId(page, `Node/${node}`)).toBeInViewport({ ratio: 0.99 });
  await walk(page, 'PageDown', ELECTION.slice(0, 1));
  await expect(byId(page, 'scene/flashback')).toBeVisible();
  await walk(page, 'PageDown', ELECTION.slice(1, 4));
  await expect(byId(page, 'scene/flashback')).toHaveCount(0);
  await expect(page.locator('h1 .hop')).toHaveText('4/5');
  await expect(byId(page, 'scene/tally')).toHaveText('2 of 3');
  await expect(page.getByRole('row', { name: /^cp-2 powered off/ })).toContainText('request lost');
  await walk(page, 'PageDown', [...ELECTION.slice(4), ...LEASE]);
  await walk(page, 'PageUp', [...ELECTION, ...LEASE].toReversed().slice(1));
  await page.keyboard.press('PageUp');
  await expect(byId(page, 'caption')).toContainText('You power off cp-2');

  await walk(page, 'e', EVEN.slice(0, 1));
  await walk(page, 'PageDown', EVEN.slice(1));
  await expect(page.getByRole('row', { name: '4 members 2 3 Writes stop' })).toBeAttached();
  await walk(page, 'PageUp', EVEN.toReversed().slice(1));
});

test('the panel of the control plane shows the last election and takeover again @release', async ({
  page,
}) => {
  // At a reader's pace a scene stays open for the checks below.
  await page.addInitScript(() => localStorage.setItem('kubarium.reading', '{"speed":"slow"}'));
  await loseLeader(page, '&panel=controlplane', '25s');
  await expect(byId(page, 'lease/kube-scheduler')).toBeInViewport();
  for (const [id, name, caption] of [
    ['election', 'Election of the etcd leader', ELECTION[0]!],
    ['lease', 'Takeover of the Lease kube-scheduler', LEASE[0]!],
    ['even', 'An odd and an even number of etcd members', EVEN[0]!],
  ] as const) {
    await expectCaptionAfter(page, () => byId(page, `button/scene-${id}`).press('Enter'), caption);
    await expect(page.getByRole('group', { name })).toBeInViewport();
    const barriers = await (await axeFor(page, '.cplane-frame')).analyze();
    expect(barriers.violations.map((v) => `${v.id}: ${v.nodes[0]?.html}`)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('group', { name })).toHaveCount(0);
    await expect(byId(page, `button/scene-${id}`)).toBeFocused();
  }
});

test('Why opens the scene of a step, which has the keys of the others @release', async ({
  page,
}) => {
  await page.addInitScript(() => localStorage.setItem('kubarium.reading', '{"speed":"slow"}'));
  await page.goto('/?lang=en&seed=1&paused=1');
  await byId(page, 'button/present').waitFor();
  const probe = { tcpSocket: { port: 81 }, periodSeconds: 1 };
  const containers = [{ name: 'web', image: 'nginx:1.27', livenessProbe: probe }];
  const template = {
    metadata: { labels: { app: 'web' } },
    spec: { nodeName: 'worker-1', containers },
  };
  const spec = { selector: { matchLabels: { app: 'web' } }, template };
  const web = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec };
  await page.evaluate(async (text) => {
    await window.kubarium.ready;
    await window.kubarium.apply(text, { wait: false });
  }, JSON.stringify(web));
  const caption = page.locator('.caption');
  for (const [step, name, first, second] of [
    ['API server authenticates', /^A request passes/, 'checks who you are', 'authorized'],
    ['asks its etcd', /^A write reaches/, 'API servers are active', 'leader’s log first'],
    ['create ReplicaSet', /^A controller closes/, 'creates a ReplicaSet', 'needs one Pod'],
    ['Unhealthy', 'A probe fails', 'One failed probe is tolerated', '3 failed probes'],
  ] as const) {
    for (
      let said = await caption.innerText();
      !said.includes(step);
      said = await caption.innerText()
    ) {
      await page.keyboard.press('ArrowRight');
      await expect(caption).not.toHaveText(said, { useInnerText: true });
    }
    await expectCaptionAfter(page, () => byId(page, 'button/show-how').press('Enter'), first);
    await expect(page.getByRole('group', { name })).toBeInViewport();
    await page.keyboard.press('ArrowRight');
    await expect(caption).toContainText(second);
    await page.keyboard.press('Escape');
    await expect(caption).toContainText(step);
  }

  // The failures belong to the story of the Deployment, and the problem keeps their scene at hand.
  await page.evaluate(async () => {
    await window.kubarium.kubectl('create namespace later');
    await window.kubarium.advance('2m');
  });
  await page.getByRole('button', { name: 'Why the probe fails' }).click();
  await expect(page.getByRole('group', { name: 'A probe fails' })).toBeInViewport();

  await page.keyboard.press('Escape');
  await page.locator('.pod[data-id^="Pod/default/web-"] > button').click();
  const summary = page.getByRole('region', { name: 'Containers', exact: true });
  await expect(summary).toContainText('killed the container because its liveness probe failed');
  await summary.getByRole('button', { name: 'Why the probe fails' }).click();
  await expect(page.getByRole('group', { name: 'A probe fails' })).toContainText('TCP :81');
});
