import { createHash } from 'node:crypto';
import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { swipe } from '../../fixtures/swipe.ts';
import { chooseEntry, openTeaching } from '../../fixtures/places.ts';
import { test } from '../../fixtures/test.ts';

test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' });

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const hash = (page: Page) => page.evaluate(() => window.kubarium.hash());

/** Waits until a slide is shown and the cluster is that of the slide. */
async function expectSlide(page: Page, slide: string): Promise<void> {
  await expect(page.locator(`[data-step="${slide}"][aria-busy="false"]`)).toBeVisible();
}

/** Presses a key, and returns the slide that follows with its texts. Runs in the page. */
async function pressAndRead(key: string): Promise<readonly [string, string]> {
  const main = document.querySelector<HTMLElement>('[data-id="lecture"]')!;
  const before = main.dataset['step'];
  const changed = new Promise<void>((resolve) => {
    const observer = new MutationObserver(() => {
      if (main.dataset['step'] === before) return;
      observer.disconnect();
      resolve();
    });
    observer.observe(main, { attributeFilter: ['data-step'] });
  });
  window.dispatchEvent(new KeyboardEvent('keydown', { key }));
  await changed;
  const parts = main.querySelectorAll('h1, [role="alert"], .slide-map, .slide-choices');
  return [main.dataset['step']!, [...parts].map((part) => part.textContent).join('|')];
}

test('the lecture goes forwards and back by Page Down and Page Up', async ({ page }) => {
  test.slow();
  await page.goto('/?lecture=core-concepts&lang=ko');
  await expectSlide(page, 'start.1');
  const seen = [];
  const hashes = new Map<string, string>();
  do {
    seen.push(await page.evaluate(pressAndRead, 'PageDown'));
    const [slide] = seen.at(-1)!;
    if (!['created.1', 'no-command.1'].includes(slide)) continue;
    await expectSlide(page, slide);
    hashes.set(slide, await hash(page));
    if (slide !== 'no-command.1') continue;
    const answers = (await page.locator('main .slide-choices').boundingBox())!;
    const bar = (await page.locator('.presenter-bar').boundingBox())!;
    expect(answers.y + answers.height).toBeLessThan(bar.y);
  } while (seen.at(-1)![0] !== 'recap.1');
  const texts = new Map(seen);
  expect(texts.size).toBe(seen.length);
  expect(seen.filter(([, text]) => text === '' || text.includes('실행하지 못했'))).toEqual([]);
  expect(texts.get('no-command.2')).toMatch(/CrashLoopBackOff.*클러스터의 답:재시작을 반복한다/);

  for (const [slide, text] of seen.toReversed().slice(1)) {
    expect(await page.evaluate(pressAndRead, 'PageUp')).toEqual([slide, text]);
    if (!hashes.has(slide)) continue;
    await expectSlide(page, slide);
    expect(await hash(page)).toBe(hashes.get(slide));
  }

  // A reload keeps the slide, and presses that do not wait all count.
  await page.reload();
  await expectSlide(page, seen[0]![0]);
  await page.evaluate(() => {
    for (let i = 0; i < 14; i++)
      window.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
  });
  await expectSlide(page, seen[14]![0]);
});

const OWN = `id: own
title: Own
chapters:
  - title: One
    steps:
      - id: run
        kind: do
        text: Run it.
        show: workers
        notes: Point at the Pod.
        do: [run: kubectl run web --image=nginx:1.27, wait: 10s]
        hops: []
      - id: later
        kind: tour
        text: Later.
        do: [run: kubectl delete pod web --wait=false, wait: 5s]
`;

test("a teacher's lecture plays from the editor, goes live and leaves the visitor's cluster alone", async ({
  page,
  terminal,
}) => {
  await page.goto('/?lang=en&paused=1&lecture=none');
  await expect(byId(page, 'region/lessons')).toContainText('There is no lecture named “none”');
  const own = await hash(page);
  await byId(page, 'lecture/write').click();
  await page.getByRole('textbox', { name: 'Lesson file' }).fill(`${OWN}        vie`);
  await page.keyboard.press('Control+Space');
  await page.getByRole('option', { name: /^view/ }).click();
  await page.getByRole('option', { name: /^objects/ }).click();
  const preview = page.locator('[data-id="editor/slide"][aria-busy="false"]');
  await expect(preview).toContainText(/2 \/ 2.*Later\./);
  await byId(page, 'preview/before').click();
  await expect(preview).toContainText(/1 \/ 2.*worker-1.*web.*Run it\./);
  expect(await hash(page)).toBe(own);
  await byId(page, 'editor/try').first().click();
  await expectSlide(page, 'run.1');
  await expect(page.locator('.lecture-stage .pod > *').first()).toHaveCSS('opacity', '1');
  const scripted = await hash(page);
  await page.keyboard.press('s');
  await expect(byId(page, 'region/notes')).toContainText(/0:00–1:00.*Point at the Pod/);
  await expect(byId(page, 'slide/copy')).toContainText(/2 \/ 2.*Later\./);
  await page.keyboard.press('s');

  await page.keyboard.press('Escape');
  await terminal.line.waitFor();
  await expect(byId(page, 'Pod/default/web')).toBeVisible();
  await page.evaluate(async () => {
    await window.kubarium.advance('10s');
    await window.kubarium.kubectl('run live --image=nginx:1.27');
  });
  const pods = await page.evaluate(() => window.kubarium.kubectl('get pods -o name'));
  expect(pods.stdout).toBe('pod/live\npod/web\n');
  await expect(byId(page, 'Pod/default/live')).toBeVisible();
  await expect(page.locator('.lecture-stage .band')).toHaveText([/Worker nodes/]);
  await terminal.enter('expr 40 + 2');
  await expect(terminal.region).toContainText('42');
  await page.keyboard.press('PageDown');
  await expectSlide(page, 'run.1');
  await expect(byId(page, 'Pod/default/live')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(terminal.region).toContainText('42');
  expect(await page.evaluate(() => window.kubarium.kubectl('get pods -o name'))).toEqual(pods);
  for (const [key, slide] of [
    ['F2', 'run.1'],
    ['PageDown', 'later.1'],
    ['PageUp', 'run.1'],
  ] as const) {
    await page.keyboard.press(key);
    await expectSlide(page, slide);
  }
  expect(await hash(page)).toBe(scripted);

  await page.keyboard.press('Control+p');
  await expect(byId(page, 'handout/print')).toBeEnabled();
  await byId(page, 'handout/notes').check();
  await page.emulateMedia({ media: 'print' });
  await expect(byId(page, 'handout/print')).toBeHidden();
  await expect(byId(page, 'handout').locator('article > section')).toHaveText([
    /worker-1.*web.*Run it\..*Point at the Pod\./,
    /Later\./,
  ]);
  await page.emulateMedia({ media: 'screen' });
  await byId(page, 'handout/close').click();
  await expectSlide(page, 'run.1');
  expect(await hash(page)).toBe(scripted);

  await byId(page, 'lecture/leave').click();
  await expect(page.getByRole('dialog', { name: 'Write a lecture' })).toBeVisible();
  await expect(preview).toBeVisible();
  expect(await hash(page)).toBe(own);

  const endless = OWN.replace('kubectl delete pod web --wait=false', 'kubectl get pods -w');
  await page.getByRole('textbox', { name: 'Lesson file' }).fill(endless);
  await expect(page.getByRole('alert')).toContainText(/16.*never exits.*kubectl get pods -w/);
  await expect(preview).toContainText('later: did not end within 3 s: kubectl get pods -w');
});

test('Present offers the lecture, which goes live with its file and view and is handed out as a file @release', async ({
  page,
}) => {
  await page.goto('/?lang=en&paused=1');
  await chooseEntry(page, 'present/lectures');
  await byId(page, 'lecture/core-concepts').click();
  await expectSlide(page, 'start.1');
  await page.keyboard.press('End');
  await expect(page.locator('[data-id="lecture"] .qr-code')).toBeVisible();
  await expect(byId(page, 'slide/number')).toHaveText(/^(\d+) \/ \1$/);
  await page.keyboard.press('PageUp');
  await expectSlide(page, 'fix.1');
  await page.keyboard.press('Escape');
  const room = page.locator('.lecture-stage');
  await byId(page, 'live/editor').click();
  await expect(room.locator('.editor')).toContainText('ubuntu-fixed.yaml');
  await expect(room.locator('.terminal-shell')).toHaveCSS('font-size', '22px');
  await expect(room.locator('[data-id="Pod/default/ubuntu"]')).toBeVisible();
  await byId(page, 'live/playground').click();
  await expect(page.locator('.bar [data-id="lecture/return"]')).toBeVisible();

  await byId(page, 'lecture/leave').click();
  await byId(page, 'button/lessons-page').click();
  await openTeaching(page);
  await page.getByRole('button', { name: 'Edit a copy' }).first().click();
  await expect(byId(page, 'editor/as-file')).toContainText('too long for a link');
  const saved = page.waitForEvent('download');
  await byId(page, 'editor/save').click();
  expect((await saved).suggestedFilename()).toBe('core-concepts.yaml');

  // The handout begins while the lecture's first chapter is still being run.
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await page.getByRole('button', { name: 'Handout' }).first().click();
  const handout = byId(page, 'handout');
  await expect(byId(page, 'handout/answers')).not.toBeChecked();
  await byId(page, 'handout/answers').check();
  await expect(handout).toContainText(
    /The control plane manages.*Only the scheduler with the Lease/,
  );
  await byId(page, 'handout/answers').uncheck();
  await expect(handout).toContainText('How many are active?');
  await expect(handout).not.toContainText('Only the scheduler with the Lease');
  await byId(page, 'handout/chapter').selectOption('2 etcd');
  await expect(handout).not.toContainText('The control plane manages');
  await byId(page, 'handout/chapter').selectOption({ index: 1 });
  await expect(handout.locator('[data-picture="scene:lease"]')).toHaveCount(1);
  await byId(page, 'handout/everySlide').check();
  await expect(handout.locator('[data-picture="scene:lease"]')).toHaveCount(4);
});

test("a probe's slide has the next one in its notes, and goes live at its own moment @release", async ({
  page,
}) => {
  await page.goto('/?lecture=core-concepts&step=readiness&lang=en');
  await expectSlide(page, 'readiness.1');
  await page.keyboard.press('s');
  await expect(byId(page, 'slide/copy').locator('svg.sketch')).toContainText('no requests');
  const [notes] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
  await expect(byId(notes, 'slide/copy').locator('svg.sketch')).toBeVisible();
  await notes.close();
  await page.keyboard.press('b');
  await expect(byId(page, 'lecture')).toHaveClass(/blank/);
  await page.keyboard.press('PageDown');
  await expectSlide(page, 'readiness.2');
  await expect(byId(page, 'lecture')).not.toHaveClass(/blank/);

  await page.keyboard.press('Escape');
  await expect(page.locator('.live-console textarea')).toBeFocused();
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  const pod = await page.evaluate(() => window.kubarium.kubectl('get pod web-1 --no-headers'));
  expect(pod.stdout).toMatch(/0\/1 +Running/);
});

test("the presenter's window has its pictures while the slides' tab is hidden", async ({
  page,
}) => {
  await page.goto('/?lecture=core-concepts&step=readiness&lang=en');
  await expectSlide(page, 'readiness.1');
  const [notes] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
  // Playwright keeps every tab visible. A hidden one gets neither frames nor sizes.
  await page.evaluate(() => {
    Object.defineProperty(document, 'hidden', { value: true });
    window.requestAnimationFrame = () => 0;
    ResizeObserver.prototype.observe = () => undefined;
  });
  await notes.keyboard.press('PageDown');
  await expect(notes.locator('.mirror svg.sketch')).toContainText('no requests');
  await expect(byId(notes, 'slide/copy').locator('svg').first()).toBeVisible();
});

const linkTo = (source: string): string =>
  `/?lang=en#lecture=1.${deflateRawSync(source).toString('base64url')}`;

test("the URL of a teacher's slide opens in another browser, and replaces no lecture there @release", async ({
  page,
  browser,
}) => {
  await page.goto(linkTo(OWN));
  await expectSlide(page, 'run.1');
  await page.keyboard.press('PageDown');
  await expect(page).toHaveURL(/#lecture=1\.[\w-]+&step=later$/);

  const other = await browser.newPage();
  await other.goto(linkTo(OWN.replace('Run it.', 'My own text.')));
  await expectSlide(other, 'run.1');
  await other.goto(page.url());
  await expectSlide(other, 'later.1');
  await other.keyboard.press('Home');
  await expect(byId(other, 'caption')).toHaveText('Run it.');
  await other.goto('/?lang=en&lecture=own:own');
  await expect(byId(other, 'caption')).toHaveText('My own text.');
  await expect(other).toHaveURL(/#lecture=1\./);
  await other.close();
});

const REORDERED = `${OWN}  - title: Two
    steps:
      - { id: title, kind: title, text: Welcome }
      - { id: quiz, kind: question, text: Which?, at: 20s, options: [value: A, value: B], answer: B }
order:
  - { title: Opening, steps: [title, later] }
  - { title: Closing, steps: [quiz, run] }
`;

test('slides, chapters, notes and the handout follow the order of presentation @release', async ({
  page,
}) => {
  await page.goto(`${linkTo(REORDERED)}&step=2`);
  await expectSlide(page, 'later.1');
  const later = await hash(page);
  await page.keyboard.press('s');
  await expect(byId(page, 'slide/copy')).toContainText(/Opening.*Closing.*3 \/ 5.*Which\?/);
  await expectSlide(page, 'later.1');
  expect(await hash(page)).toBe(later);
  await page.keyboard.press('s');
  await byId(page, 'chapter/2').click();
  await expectSlide(page, 'quiz.1');
  await page.keyboard.press('PageDown');
  await expect(byId(page, 'choice/B')).toHaveAttribute('data-right');
  await page.keyboard.press('Home');
  await expect(page.getByRole('list', { name: 'Chapters' })).toHaveText(/Opening.*Closing/);
  await page.keyboard.press('Control+p');
  await expect(byId(page, 'handout').locator('article > section')).toHaveText([
    /Welcome/,
    /Later/,
    /Which/,
    /web.*Run it/,
  ]);
});

test('a lecture that is too large for a link says so, and is shared as a file @release', async ({
  page,
}) => {
  const noise = createHash('shake256', { outputLength: 14_000 }).digest('base64');
  await page.goto(linkTo(`${OWN}files: { noise: ${noise} }\n`));
  await expect(page).toHaveURL(/lecture=own:own&step=run$/);
  await page.getByRole('button', { name: 'too large for a link' }).click();
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save file' }).click();
  expect((await saved).suggestedFilename()).toBe('own.yaml');
});

test('Present and lectures share their keys, and L keeps its meaning in each @release', async ({
  page,
}) => {
  const screen = page.locator('.presenter');
  const pressSharedKeys = async (): Promise<void> => {
    await expect(screen).toHaveAttribute('aria-busy', 'false');
    for (const key of 'osb') await page.keyboard.press(key);
    await expect(screen).toHaveClass(/blank/);
    await screen.click();
    await expect(page.getByRole('complementary', { name: 'Speaker notes' })).toBeVisible();
    await expect(screen).toHaveAttribute('data-spotlight', 'off');
  };
  await page.goto('/?lang=en&paused=1');
  await chooseEntry(page, 'present/screen');
  await pressSharedKeys();
  await page.keyboard.press('l');
  await expect(screen).toHaveAttribute('data-spotlight', 'on');
  // Holding Escape to close a dialog must not end the presentation too.
  await screen.dispatchEvent('keydown', { key: 'Escape', repeat: true });
  await byId(page, 'button/leave').click();
  await chooseEntry(page, 'present/lectures');
  await byId(page, 'lecture/core-concepts').click();
  await expectSlide(page, 'start.1');
  await pressSharedKeys();
  await page.keyboard.press('l');
  await expect(byId(page, 'lecture/return')).toContainText('Page Down');
  await byId(page, 'live/playground').click();
  await byId(page, 'button/present').click();
  await expect(page.locator('.present')).toBeVisible();
  await expect(byId(page, 'lecture/return')).toContainText('Page Down');
  await page.keyboard.press('PageDown');
  await expectSlide(page, 'start.1');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('Present moves by swipes over the map @release', async ({ page }) => {
    await page.setViewportSize({ width: 1180, height: 820 });
    await page.goto('/?lang=en&paused=1&scenario=small#template=nginx&wait=10s');
    await page.evaluate(() => window.kubarium.ready);
    await byId(page, 'button/present').tap();
    await byId(page, 'present/screen').tap();
    await expect(page.locator('.present[aria-busy="false"] .hop-bar')).toContainText(/\b1 \//);
    await swipe(page, -120, 10);
    await expect(page.locator('.hop-bar')).toContainText(/\b2 \//);
    await swipe(page, 120, 0);
    await expect(page.locator('.hop-bar')).toContainText(/\b1 \//);
  });

  test('a lecture is readable, and moves by arrows, swipes and chapters @release', async ({
    page,
  }) => {
    await page.goto('/?lang=en&lecture=core-concepts');
    await expectSlide(page, 'start.1');
    await expect(byId(page, 'lecture')).toContainText('tap the arrows or swipe');
    await byId(page, 'lecture/chapters').tap();
    await byId(page, 'step/parallel').tap();
    await expectSlide(page, 'parallel.1');
    await byId(page, 'lecture/step').tap();
    await expectSlide(page, 'three-schedulers.1');
    await expect(page.locator('.lecture-stage > div')).toHaveCSS('scale', '1');
    await expect(byId(page, 'lecture').locator('.slide-choices')).toBeInViewport({ ratio: 1 });
    await swipe(page, -120, 10);
    await expectSlide(page, 'three-schedulers.2');
    await swipe(page, -60, 200);
    await swipe(page, 120, 0);
    await expectSlide(page, 'three-schedulers.1');

    for (const [width, height] of [
      [320, 568],
      [844, 340],
      [820, 1180],
    ] as const) {
      await page.setViewportSize({ width, height });
      for (const name of ['stepBack', 'step', 'chapters', 'leave'])
        await expect(byId(page, `lecture/${name}`)).toBeInViewport({ ratio: 0.99 });
    }
    await byId(page, 'lecture/leave').click();
    await expect(byId(page, 'lecture')).toBeHidden();
  });
});

test('leaving a lecture cancels a request to go live @release', async ({ page }) => {
  await page.goto('/?lecture=core-concepts&lang=en');
  await expectSlide(page, 'start.1');
  await byId(page, 'lecture/leave').evaluate((leave: HTMLElement) => {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
    leave.click();
  });
  await expect(byId(page, 'button/lessons-page')).toBeVisible();
  await expect(byId(page, 'lecture/return')).toHaveCount(0);
});
