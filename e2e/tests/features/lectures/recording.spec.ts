import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { readFile } from 'node:fs/promises';
import { inflateRawSync } from 'node:zlib';
import { test } from '../../fixtures/diskTest.ts';
import { chooseEntry, openTeaching } from '../../fixtures/places.ts';

test.use({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

const card = (page: Page, number: number) => byId(page, 'recording/slide').nth(number - 1);
const opener = (page: Page, number: number) =>
  page.getByRole('button', { name: `Edit slide ${number}:` });

/** Checks the order of the strip, by the numbers in the slides' ids. */
function expectOrder(page: Page, ...ids: number[]): Promise<void> {
  return expect
    .poll(() =>
      byId(page, 'recording/slide').evaluateAll((all) => all.map((one) => one.dataset['slide'])),
    )
    .toEqual(ids.map((id) => `slide-${id}`));
}

async function choose(page: Page, number: number, name: string): Promise<void> {
  await page.getByRole('button', { name: `Actions for slide ${number}` }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** The hash covers every Pod, node and state of the cluster. */
const hashOf = (page: Page) => page.evaluate(() => window.kubarium.hash());

/** Returns the Pods on the map, each with its status and node. */
async function drawnPods(page: Page): Promise<string[]> {
  const labels = await page
    .locator('li[data-id^="Pod/default/"]')
    .evaluateAll((pods) => pods.map((pod) => pod.getAttribute('aria-label')!));
  // A slide also marks the Pods that its command has created.
  return labels.map((label) => label.replace(/, new$/, '')).sort();
}

/** Lets time pass, adds a slide, and returns what it must show. */
async function addSlide(page: Page, number: number, after = '20s') {
  await page.evaluate(() => window.kubarium.pause());
  await page.evaluate((time) => window.kubarium.advance(time), after);
  const shown = { hash: await hashOf(page), pods: await drawnPods(page) };
  await chooseEntry(page, 'share/slide');
  await expect(card(page, number).locator('img')).toBeVisible();
  return shown;
}

async function expectSlide(page: Page, id: string): Promise<void> {
  await expect(page.locator(`[data-step="${id}.1"][aria-busy="false"]`)).toBeVisible();
  await expect(page.locator('.slide-error')).toHaveCount(0);
}

test('a lecture that was recorded and revised shows the same states in a new profile', async ({
  page,
  openBrowser,
  editor,
  terminal,
  cluster,
}) => {
  await page.goto('/?lang=en&pace=1&details=1');
  await editor.apply.click();
  await expect(editor.answers).toContainText('created');
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await terminal.enter(
    'kubectl create deployment web --image=nginx:1.27 --replicas=3 --dry-run=client -o yaml > web.yaml',
    'kubectl create secret generic token --from-literal=key=1',
    'kubectl apply -f web.yaml',
    'kubectl get pod missing',
  );
  await expect(terminal.region).toContainText('NotFound');
  // Unless the teacher chooses the map, the slide gets the Deployment with what it owns.
  await page.locator('#tab-cluster').click();
  const slides = [await addSlide(page, 1)];
  expect(slides[0]!.pods).toHaveLength(4);

  await terminal.enter(
    'kubectl set image deploy/web nginx=nginx:1.28',
    'kubectl rollout status deploy/web',
  );
  await expect(terminal.region).toContainText('Waiting for deployment');
  // Unless the teacher chooses the map, the slide gets the picture of the rollout.
  await page.locator('#tab-cluster').click();
  slides.push(await addSlide(page, 2, '1s'));
  await page.evaluate(() => window.kubarium.play(10));
  await expect(terminal.region).toContainText('successfully rolled out');
  await terminal.edit('kubectl edit deploy web', ':%s/replicas: 3/replicas: 5/\n:wq\n');
  await expect(terminal.region).toContainText('web edited');
  await addSlide(page, 3);
  const beforeUndo = await hashOf(page);
  await choose(page, 3, 'Delete');
  await expect(opener(page, 2)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(opener(page, 3)).toBeFocused();
  await byId(page, 'recording/redo').click();
  await expectOrder(page, 1, 2);
  expect(await hashOf(page)).toBe(beforeUndo);
  await terminal.enter('kubectl expose deploy web --port=80');
  await expect(terminal.region).toContainText('web exposed');
  // After the Undo below, this is the last action. A slide about the Service would get the diagram,
  // and a line in the terminal could join that action, as the lines of a pasted block do.
  await page.evaluate(() => window.kubarium.kubectl('annotate deploy web team=shop'));

  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await page.evaluate(() => window.kubarium.ready);
  await page.getByRole('switch', { name: 'Details' }).click();
  const closeInspector = page
    .getByRole('region', { name: 'Inspector' })
    .getByRole('button', { name: 'Close' });
  await closeInspector.click();
  await byId(page, 'button/job').click();
  await expect(editor.apply).toBeVisible();
  await byId(page, 'Pod/default/ubuntu').click();
  // With the terminal, the inspector and the slides, the editor gives its room to the picture.
  await expect(terminal.region).toBeVisible();
  await expect(byId(page, 'button/editor')).toBeVisible();
  await expect
    .poll(() =>
      page.locator('#panel-cluster').evaluate((map) => map.clientWidth * map.clientHeight),
    )
    .toBeGreaterThan((1440 * 900) / 4);
  await closeInspector.click();
  await expect(editor.apply).toBeVisible();
  // Above the terminal and the slides, the map has no room for the button.
  await page.getByRole('button', { name: 'Collapse the panels' }).click();
  await byId(page, 'button/add-node').click();
  await page.locator('.node-editor').getByRole('button', { name: 'Add node' }).click();
  await page.locator('.node-editor').getByRole('button', { name: 'Done' }).click();
  slides.push(await addSlide(page, 3));

  await opener(page, 3).click();
  await byId(page, 'recording/slide-title').fill('A fourth node joins.');
  await page.getByRole('textbox', { name: 'Speaker notes' }).fill('Ask why it stays empty.');
  await expect(card(page, 3).locator('.recorded-preview')).toContainText('A fourth node joins.');
  await byId(page, 'recording/done').click();
  await expect(opener(page, 3)).toBeFocused();
  slides.push(await addSlide(page, 4));

  await byId(page, 'button/undo').click();
  await expect(cluster.node('worker-4')).toHaveCount(0);
  await page.locator('#tab-cluster').click();
  slides.push(await addSlide(page, 5));
  await page.getByRole('tab', { name: 'Application' }).click();
  slides.push(await addSlide(page, 6));

  await opener(page, 5).hover();
  await page.mouse.down();
  const first = (await card(page, 1).boundingBox())!;
  await page.mouse.move(first.x + 10, first.y + 40, { steps: 3 });
  await expect(card(page, 1)).toHaveAttribute('data-drop', 'before');
  await page.mouse.up();
  await expect(byId(page, 'recording').getByRole('status')).toHaveText(
    'Moved slide 5 to position 1.',
  );
  slides.unshift(...slides.splice(4, 1));

  const own = await hashOf(page);
  await choose(page, 2, 'Retake from the slide’s moment');
  await expect(byId(page, 'recording/finish-retake')).toBeEnabled();
  await expect(byId(page, 'recording')).toBeHidden();
  await expect.poll(() => hashOf(page)).toBe(slides[1]!.hash);
  await page.evaluate(() => window.kubarium.kubectl('scale deploy web --replicas=1'));
  await page.evaluate(() => window.kubarium.advance('40s'));
  slides[1] = { hash: await hashOf(page), pods: await drawnPods(page) };
  expect(slides[1].pods).toHaveLength(2);
  await byId(page, 'recording/finish-retake').click();
  await expect(opener(page, 2)).toBeFocused();
  expect(await hashOf(page)).toBe(own);

  await page.getByRole('button', { name: 'Insert before slide 4' }).click();
  await page.getByRole('menuitem', { name: 'Experiment' }).click();
  await page.getByRole('searchbox', { name: 'Search experiments' }).fill('limits');
  await expect(byId(page, 'experiment/deploy')).toBeHidden();
  await byId(page, 'experiment/limits').click();
  await expectOrder(page, 6, 1, 2, 8, 4, 5, 7);

  await byId(page, 'recording/share').click();
  await expect(page.getByRole('dialog')).toContainText('contain a Secret');
  await page.getByRole('checkbox', { name: 'Include speaker notes' }).check();
  const download = page.waitForEvent('download');
  await byId(page, 'recording/download').click();
  const source = await readFile(await (await download).path(), 'utf8');
  for (const line of ['apply -f web.yaml', 'get pod missing', 'rollout status', 'expose deploy'])
    expect(source).toContain(`run: kubectl ${line}`);
  expect(source).not.toMatch(/Click the paper plane|\*\*Right now,/);
  expect(source).toContain('notes: Ask why it stays empty.');
  await page.getByRole('checkbox', { name: 'Include speaker notes' }).uncheck();
  await expect(byId(page, 'recording/link')).toHaveValue(/#lecture=/);
  await expect(page.getByRole('dialog')).toContainText('works on this machine only');

  const link = await byId(page, 'recording/link').inputValue();
  const student = await openBrowser('emptied');
  await student.goto(link);
  for (const [i, id] of [6, 1, 2, 4, 5, 7].entries()) {
    if (id === 4) {
      await expectSlide(student, 'slide-8');
      await expect(student.locator('.lecture .experiment')).toBeVisible();
      await student.keyboard.press('PageDown');
    }
    await expectSlide(student, `slide-${id}`);
    expect(await hashOf(student), `slide ${i + 1}`).toBe(slides[i]!.hash);
    // The last slide has the diagram.
    if (i < 5) await expect.poll(() => drawnPods(student)).toEqual(slides[i]!.pods);
    await student.keyboard.press('PageDown');
  }
  await expect(byId(student, 'lecture/step')).toBeDisabled();
  const received = inflateRawSync(
    Buffer.from(/#lecture=1\.([\w-]+)/.exec(link)![1]!, 'base64url'),
  ).toString();
  expect(received).toContain('A fourth node joins.');
  expect(received).not.toContain('Ask why');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a title and a question need no YAML, and move by keys and by touch @release', async ({
    page,
  }) => {
    await page.addInitScript(() => localStorage.setItem('kubarium.slideStrip', '1'));
    await page.goto('/?lang=en&paused=1&scenario=small');
    await page.evaluate(() => window.kubarium.ready);
    const insert = async (name: string, title: string): Promise<void> => {
      await byId(page, 'recording/insert').click();
      await page.getByRole('menuitem', { name }).click();
      await expect(byId(page, 'recording/slide-title')).toBeFocused();
      await page.keyboard.insertText(title);
      await expect(page.getByRole('dialog').locator('h1')).toHaveText(title);
    };
    await insert('Title slide', 'Week 3');
    await byId(page, 'recording/done').click();
    await insert('Question', 'Who picks the node?');
    await page.getByRole('textbox', { name: 'Option A' }).fill('The kubelet');
    await page.getByRole('textbox', { name: 'Option B' }).fill('The scheduler');
    await page.getByRole('radio', { name: 'B is correct' }).check();
    await byId(page, 'recording/done').click();
    await expect(opener(page, 2)).toBeFocused();
    await page.keyboard.press('ControlOrMeta+ArrowLeft');
    await expectOrder(page, 2, 1);
    await page.keyboard.press('End');
    for (const number of [2, 3, 4]) {
      await expect(opener(page, number)).toBeFocused();
      await page.keyboard.press('ControlOrMeta+d');
    }
    await expect(opener(page, 5)).toBeFocused();
    await expect(card(page, 1)).not.toBeInViewport();

    const device = await page.context().newCDPSession(page);
    const { x, y } = (await opener(page, 5).boundingBox())!;
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...places: number[]) =>
      device.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: places.map((place) => ({ x: place, y: y + 50 })),
      });
    await touch('touchStart', x + 20);
    await expect(card(page, 5)).toHaveAttribute('data-lifted');
    await touch('touchMove', 10);
    await expect(card(page, 1)).toHaveAttribute('data-drop', 'before');
    await touch('touchEnd');
    await expectOrder(page, 5, 2, 1, 3, 4);

    await choose(page, 2, 'Retake with the current view');
    await expect(byId(page, 'recording')).toContainText('Retook slide 2.');
    await choose(page, 2, 'Present from here');
    await expectSlide(page, 'slide-2');
    await page.keyboard.press('PageDown');
    await expect(byId(page, 'choice/B')).toHaveAttribute('data-right');
    await expect(byId(page, 'choice/B')).toContainText('The scheduler');
  });
});

test('a slide is added in Present, under load and in another profile @release', async ({
  page,
}) => {
  await page.goto('/?lang=en&paused=1&details=0&scenario=small#template=nginx&wait=20s');
  await page.evaluate(() => window.kubarium.ready);
  await chooseEntry(page, 'present/screen');
  await expect(page.locator('.present[aria-busy="false"] .hop-bar')).toContainText(/\b1 \//);
  // At a response, the page's clock is ahead of the cluster's.
  for (let hop = 2; hop <= 4; hop++) {
    await page.keyboard.press('PageDown');
    await expect(page.locator('.hop-bar')).toContainText(`${hop} /`);
  }
  await expect(byId(page, 'caption')).toContainText('201');
  await chooseEntry(page, 'share/slide');
  await page.waitForFunction(() => localStorage.getItem('kubarium.slideStrip'));
  await page.keyboard.press('Escape');
  await expect(byId(page, 'recording/slide')).toContainText('201');

  for (const line of [
    'minikube start -p other --nodes=2',
    'create deployment web --image=nginx:1.27',
    'expose deployment web --port=80',
    'run client --image=nicolaka/netshoot -- sleep infinity',
  ])
    await page.evaluate((text) => window.kubarium.kubectl(text), line);
  await page.getByRole('tab', { name: 'Application' }).click();
  await page.getByRole('tab', { name: 'Who may talk' }).click();
  const slides = [await addSlide(page, 2, '60s')];
  await expect(byId(page, 'recording/slide').last()).toContainText('Which Pods can connect');
  await page.getByRole('tab', { name: 'Cluster' }).click();
  await byId(page, 'users/send').click();
  await expect(byId(page, 'users/stop')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  slides.push(await addSlide(page, 3, '3s'));

  await chooseEntry(page, 'present/slides');
  await expectSlide(page, 'slide-1');
  for (const [i, { hash }] of slides.entries()) {
    await page.keyboard.press('PageDown');
    await expectSlide(page, `slide-${i + 2}`);
    expect(await hashOf(page)).toBe(hash);
  }
});

const released = (name: string) =>
  readFile(new URL(`../../../recordings/released/${name}`, import.meta.url), 'utf8');

test('the link to a lecture that 1.1.0 recorded still plays', async ({ page }) => {
  await page.goto(`/?lang=en${(await released('1.1.0.lecture.link.txt')).trim()}`);
  await expectSlide(page, 'slide-1');
  await expect.poll(() => drawnPods(page)).toHaveLength(3);
  for (const id of ['slide-2', 'slide-3', 'slide-4']) {
    await page.keyboard.press('PageDown');
    await expectSlide(page, id);
  }
  await expect(byId(page, 'lecture')).toContainText('worker-4');
});

test('a recording that 1.1.0 stored can be continued, removed and restored', async ({ page }) => {
  await page.goto('/?lang=en&paused=1&scenario=small&view=application');
  await page.evaluate(() => window.kubarium.ready);
  await page.evaluate(
    (text) => localStorage.setItem('kubarium.recording.1', text),
    await released('1.1.0.recording.json'),
  );
  await page.reload();
  await page.evaluate(() => window.kubarium.ready);
  await addSlide(page, 5, '1s');
  await byId(page, 'button/lessons-page').click();
  await openTeaching(page);
  await page.getByRole('button', { name: 'Remove', exact: true }).click();
  await expect(page.getByRole('link', { name: /Week 2/ })).toBeHidden();
  await page.getByRole('button', { name: 'Restore' }).click();
  await page.getByRole('button', { name: 'Continue recording' }).click();
  await chooseEntry(page, 'present/slides');
  await expectSlide(page, 'slide-1');
  await expect.poll(() => drawnPods(page)).toHaveLength(3);

  await byId(page, 'lecture/leave').dispatchEvent('click');
  await byId(page, 'button/add-slide').click();
  await expect(byId(page, 'recording/slide')).toHaveCount(6);
  // Without the strip, the slides come from the stored lecture.
  await byId(page, 'recording').getByRole('button', { name: /^Hide/ }).click();
  await expect(byId(page, 'button/add-slide')).toBeHidden();
  await chooseEntry(page, 'present/slides');
  await expectSlide(page, 'slide-1');
});
