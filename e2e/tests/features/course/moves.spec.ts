import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { Prng } from '../../../../src/engine/sim/Prng.ts';
import { sweep } from '../../../../src/tooling/testing/sweep.ts';
import { test } from '../../fixtures/diskTest.ts';
import { NETWORK_ERRORS } from '../../fixtures/guardedTest.ts';
import { stallWorker } from '../../fixtures/stallWorker.ts';

const NEXT = '[data-id="course/skip"], [data-id="course/start"]';
const DRAWN = {
  experiment: '.experiment[aria-busy=false]',
  lecture: '.reader-picture[aria-busy=false]',
  lesson: '.task-pane:not([data-phase=preparing])',
};
const KINDS = ['experiment', 'lecture', 'lesson'] as const;
const CHAPTERS = sweep(['why', 'pods', 'controllers'], ['why']);
const ITEMS = sweep(10, 5);

test.use({ idleLoads: 'next' });

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

async function kubectl(page: Page, line: string): Promise<string> {
  return (await page.evaluate((l) => window.kubarium.kubectl(l), line)).stdout;
}

/** Waits for the open item, and returns its kind. The course page has none. */
async function arrive(page: Page) {
  await expect(page.locator('body:not([aria-busy])').locator(NEXT)).toBeVisible();
  const query = new URL(page.url()).searchParams;
  const kind = query.get('panel') === 'lessons' ? undefined : KINDS.find((one) => query.has(one));
  if (kind) await expect(page.locator(DRAWN[kind])).toBeVisible();
  if (kind === 'experiment') expect(await page.evaluate(() => 'kubarium' in window)).toBe(false);
  else await page.evaluate(() => window.kubarium.ready);
  return kind;
}

async function readItem(page: Page) {
  const kind = await arrive(page);
  const title = await page.title();
  const texts = (selector: string) => page.locator(selector).allTextContents();
  if (kind === 'experiment') return { title, text: await texts('.experiment-side, .predict-card') };
  if (kind === 'lecture') return { title, text: await texts('article :is(h1, h2)') };
  return {
    title,
    text: await texts('.task-pane h2, .task-goal'),
    start: await page.evaluate(
      () => sessionStorage.getItem('start') ?? Promise.reject(new Error('no hash')),
    ),
    hidesCauses: await byId(page, 'hidden/bar').count(),
  };
}

interface Sent {
  readonly hidden?: number;
  readonly order?: { readonly ask: string; readonly profile?: string };
}

/** Runs in the page before its scripts: notes the state hash with which a lesson begins, also if it is set up ahead. */
function markSetUp(): void {
  let [id, ahead] = [0, ''];
  Worker.prototype.postMessage = new Proxy(Reflect.get(Worker.prototype, 'postMessage'), {
    apply(post, worker: Worker, values: [Sent]) {
      Reflect.apply(post, worker, values);
      const [{ hidden, order }] = values;
      if (order?.ask === 'showHidden' && order.profile === 'lesson-lab')
        sessionStorage.setItem('start', ahead);
      if (order?.ask !== 'dropPast') return;
      const own = --id;
      worker.addEventListener(
        'message',
        ({ data }: MessageEvent<{ id?: number; value: string }>) => {
          if (data.id !== own) return;
          if (!hidden) return sessionStorage.setItem('start', data.value);
          ahead = data.value;
          document.body.dataset['setUpAt'] = document.title;
        },
      );
      Reflect.apply(post, worker, [{ type: 'order', id: own, hidden, order: { ask: 'hash' } }]);
    },
  });
}

/** Runs in the page before its scripts. A reload passes through the past, which must not show. */
function refusePast(): void {
  new MutationObserver(() => {
    if (document.querySelector('[data-id="button/now"]')) throw new Error('In the past');
  }).observe(document, { childList: true, subtree: true });
}

async function beginWithWork(page: Page, editor: { paste(text: string): Promise<unknown> }) {
  await page.goto('/?lang=en&scenario=small&pace=1');
  await kubectl(page, 'create configmap mine');
  await editor.paste('# my notes');
  const read = () => kubectl(page, 'get deploy,svc,cm,pods -o yaml');
  const before = await read();
  await page.evaluate(() => window.kubarium.keep());
  await byId(page, 'button/lessons-page').click();
  return async () => {
    if (await arrive(page)) await byId(page, 'button/lessons-page').click();
    await arrive(page);
    await byId(page, 'button/my-cluster').click();
    expect(await read()).toBe(before);
    await expect(page.getByText('my notes').first()).toBeVisible();
    expect(await kubectl(page, 'config current-context')).toBe('lab\n');
  };
}

/** Leaves a lesson by a control, and reloads the page before the worker has heard of it. */
async function reloadWhileLeaving(page: Page, control: Locator): Promise<void> {
  await stallWorker(page);
  await control.click();
  await expect(page.locator('.task-pane')).toHaveCount(0);
  await page.reload();
}

for (const [seed, chapter] of CHAPTERS.entries())
  test(`a walk from the chapter ${chapter} opens items as their links do, and keeps the user’s work`, async ({
    page,
    editor,
    openBrowser,
  }) => {
    test.slow();
    const random = new Prng(seed + 1);
    await page.addInitScript(markSetUp);
    await page.addInitScript(refusePast);
    const expectOwnWork = await beginWithWork(page, editor);
    await byId(page, `chapter/${chapter}`).click();
    let loads = 0;
    page.on('load', () => loads++);
    const seen: [link: string, item: unknown][] = [];
    const note = async (): Promise<void> => {
      const kind = await arrive(page);
      const name = kind && new URL(page.url()).searchParams.get(kind);
      const mode = kind && { experiment: '&predict=1', lecture: '&read=1', lesson: '' }[kind];
      if (kind) seen.push([`/?lang=en&${kind}=${name}${mode}`, await readItem(page)]);
    };
    for (let count = 0; count < ITEMS; count++) {
      const isToLesson = (await page.locator(NEXT).getAttribute('href'))?.includes('lesson=');
      if (isToLesson && (await arrive(page)) === 'lesson')
        await expect(page.locator('body')).toHaveAttribute('data-set-up-at', await page.title());
      await page.locator(NEXT).click();
      await note();
      const detour = random.int(3);
      if (detour === 1) {
        await page.goBack();
        await note();
        await page.goForward();
      } else if (detour === 2) {
        loads--;
        await page.reload();
      }
      if (detour > 0) await note();
    }
    await expectOwnWork();
    expect(await kubectl(page, 'config get-contexts -o name')).toBe('lab\n');
    expect(loads).toBe(0);
    for (const link of new Set(seen.map(([url]) => url))) {
      const fresh = await openBrowser('emptied', { idleLoads: 'none', waitsForPage: false });
      await fresh.addInitScript(markSetUp);
      await fresh.goto(link);
      const linked = await readItem(fresh);
      for (const [, item] of seen.filter(([url]) => url === link))
        expect(item, link).toEqual(linked);
    }
  });

test.describe(() => {
  test.use({
    idleLoads: 'none',
    expectedErrors: new RegExp(`${NETWORK_ERRORS.source}|^error screen`),
  });

  test('a failed download, quick moves and a reload during a move keep the user’s work', async ({
    page,
    editor,
  }) => {
    await page.route(/assets\/chapter-why-/, (route) => route.abort());
    const expectOwnWork = await beginWithWork(page, editor);
    const dot = (name: string) => page.locator(`.course-bar-dots a[href*="=${name}"]`);
    await page.locator('a[href*="lesson=first-pod"]').first().click();
    await expect(page.locator('.task-pane h2')).toBeFocused();
    await dot('chapter-why').click();
    await expect(page.locator('.fault')).toBeVisible();
    await expect(page).toHaveURL(/lesson=first-pod/);
    await page.keyboard.press('Escape');
    for (const name of ['one-machine', 'first-service']) {
      await dot(name).click();
      await arrive(page);
    }
    await page.goBack();
    await page.goBack();
    expect(await arrive(page)).toBe('lesson');
    await expect(page.locator('[data-id^="task/first-pod."]').first()).toBeVisible();
    await page.evaluate(() => window.kubarium.play(10));
    await reloadWhileLeaving(page, dot('one-machine'));
    await expectOwnWork();
    await expect(page.getByRole('button', { name: 'Pace: Real time', exact: true })).toBeVisible();

    await byId(page, 'button/lessons-page').click();
    await byId(page, 'course/start').click();
    await arrive(page);
    await dot('first-pod').click();
    await arrive(page);
    await editor.paste('# in the lesson');
    await expect(page.getByText('in the lesson').first()).toBeVisible();
    await reloadWhileLeaving(page, byId(page, 'lesson/leave'));
    await expect(page.getByText('my notes').first()).toBeVisible();
    await expect.poll(() => kubectl(page, 'config current-context')).toBe('lab\n');
    await editor.show('pod.yaml');
    await expect(page.getByText('in the lesson').first()).toBeVisible();
  });
});
