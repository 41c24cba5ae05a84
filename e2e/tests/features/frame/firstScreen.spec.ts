import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

const CONTROLS_MAX = 32;
const WORDS_MAX = 130;
const WINDOWS = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
];
/** A short window, and two laptops at 150 % zoom. */
const LOW_WINDOWS = [
  { width: 1366, height: 500 },
  { width: 911, height: 427 },
  { width: 853, height: 480 },
];

/** Runs in the page: lists the visible controls beside the parts of the map, and the words outside the YAML. */
function census(): { controls: string[]; words: string[] } {
  const isSeen = (element: Element): boolean => {
    const box = element.getBoundingClientRect();
    return (
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      !element.closest('.sr') &&
      box.bottom > 0 &&
      box.top < window.innerHeight
    );
  };
  const controls = [...document.querySelectorAll('button, a, input, select, textarea, summary')]
    .filter(
      (control) =>
        isSeen(control) && !control.closest('#panel-cluster [data-id]:is(li, [role=listitem])'),
    )
    .map((control) => control.ariaLabel ?? control.textContent);
  const words: string[] = [];
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const parent = texts.currentNode.parentElement!;
    if (!isSeen(parent) || parent.closest('.editor :has(> textarea)')) continue;
    words.push(...(texts.currentNode.textContent!.match(/\S*[\p{L}\d]\S*/gu) ?? []));
  }
  return { controls, words };
}

/** Runs in the page. In a low window the caption lies over what scrolls. */
function isUnderCaption(part: Element): boolean {
  const { x, width, bottom } = part.getBoundingClientRect();
  return Boolean(document.elementFromPoint(x + width / 2, bottom - 1)?.closest('.caption'));
}

async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.evaluate(() => window.kubarium.ready);
}

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const details = (page: Page) => page.getByRole('switch', { name: 'Details' });
const inspector = (page: Page) => page.getByRole('region', { name: 'Inspector' });

for (const lang of ['en', 'ko']) {
  test(`the first screen has few controls and words, and Apply in view (${lang})`, async ({
    page,
  }) => {
    await open(page, `/?lang=${lang}`);
    for (const size of WINDOWS) {
      await page.setViewportSize(size);
      await page.locator(size.width > 900 ? '.app' : '.narrow').waitFor();
      await expect(byId(page, 'Node/worker-3')).toBeInViewport();
      await expect(byId(page, 'button/apply')).toBeInViewport({ ratio: 1 });
      await expect(byId(page, 'headline/course')).toBeInViewport({ ratio: 1 });
      await expect(byId(page, 'tab/cluster')).toHaveCount(1);
      const { controls, words } = await page.evaluate(census);
      expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(CONTROLS_MAX);
      expect(words.length, words.join(' ')).toBeLessThanOrEqual(WORDS_MAX);
      expect(words).toEqual(expect.arrayContaining(['Kubarium', 'worker-3']));
    }
    const expectAboveCaption = async (...ids: string[]): Promise<void> => {
      for (const size of LOW_WINDOWS) {
        await page.setViewportSize(size);
        await page.locator(size.width > 900 ? '.app' : '.narrow').waitFor();
        for (const id of ids) {
          await expect(byId(page, id)).toBeInViewport({ ratio: 0.99 });
          await expect.poll(() => byId(page, id).evaluate(isUnderCaption), id).toBe(false);
        }
      }
    };
    await expectAboveCaption('button/apply', 'button/play', 'tab/cluster', 'Node/worker-3');
    await byId(page, 'tab/traffic-view').click();
    await expectAboveCaption('button/add-example');
  });
}

test('Apply, Pause and the views stay in place through six manifests', async ({ page, editor }) => {
  const pod = (name: string, more = ''): string =>
    `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\nspec:\n  containers:\n  - name: web\n    image: nginx\n${more}`;
  const places = () =>
    Promise.all(
      ['button/apply', 'button/play', 'tab/cluster'].map((id) => byId(page, id).boundingBox()),
    );
  await page.setViewportSize({ width: 1366, height: 641 });
  await open(page, '/?lang=en&details=0&pace=10');
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
  // A font that is still loading changes a place by a pixel or two.
  const first = (await places()).map((box) => ({
    x: expect.closeTo(box!.x, -1),
    y: expect.closeTo(box!.y, -1),
  }));
  await editor.paste(`# ${'wide '.repeat(20)}end`);
  await expect(editor.region.locator('.view-line')).toHaveCount(3);
  for (const [yaml, result] of [
    [pod('short'), 'pod/short created'],
    [pod('long', '# more\n'.repeat(60)), 'pod/long created'],
    [pod('wide'.repeat(15)), 'widewide created'],
    [pod('Wrong'), '1 object rejected'],
    [pod('waiting', '  nodeSelector: { disk: none }'), 'pod/waiting created'],
    [`${pod('one')}---\n${pod('two')}`, '2 objects created'],
  ] as const) {
    await editor.paste(yaml);
    await page.keyboard.type(' # typed');
    await expect(editor.region).toContainText('typed');
    expect(await places()).toMatchObject(first);
    await editor.apply.click();
    await expect(editor.region).toContainText(result);
    expect(await places()).toMatchObject(first);
  }
  await page.evaluate(() => window.kubarium.keep());
  await page.clock.install();
  await page.reload();
  await expect(byId(page, 'note/keep')).toContainText('as you left it');
  expect(await places()).toMatchObject(first);
  // The note only informs, so it goes away by itself.
  const notesLater = () => page.clock.fastForward(500).then(() => byId(page, 'note/keep').count());
  await expect.poll(notesLater, { intervals: [0] }).toBe(0);
  await page.setViewportSize(LOW_WINDOWS[1]!);
  await byId(page, 'tab/terminal').click();
  for (const id of ['region/terminal', 'button/apply', 'button/play'])
    await expect(byId(page, id)).toBeInViewport({ ratio: 0.99 });
});

test('controls join as they are needed, and the inspector opens only on a click @release', async ({
  page,
  editor,
  cluster,
}) => {
  await open(page, '/?lang=en');
  const later = page.getByRole('button', { name: /^(Step|Step back|Share)$/ });
  await expect(later).toHaveCount(0);
  await byId(page, 'button/help').click();
  await page.getByRole('dialog').waitFor();
  expect((await (await axeFor(page, '[role=dialog]')).analyze()).violations).toEqual([]);
  await page.keyboard.press('Escape');
  await byId(page, 'button/pace').click();
  await byId(page, 'pace/10').click();
  await editor.apply.click();
  await expect(later).toHaveCount(3);
  await expect(cluster.pod('default/nginx', 'Running')).toBeVisible();
  await expect(inspector(page)).toHaveCount(0);
  await cluster.pod('default/nginx').click();
  await expect(inspector(page)).toContainText('Runs one or more containers');
  await inspector(page).getByRole('button', { name: 'Logs' }).click();
  await expect(page.getByRole('region', { name: 'Terminal' })).toContainText('ready for start up');
  // The selection is now in the address, which must not turn Details on.
  await page.reload();
  await expect(details(page)).not.toBeChecked();
  await inspector(page).getByRole('button', { name: 'Close' }).click();
  await expect(inspector(page)).toHaveCount(0);
});

test('an address of a script opens with Details; only the switch is remembered @release', async ({
  page,
  editor,
}) => {
  await open(page, '/?lang=en&seed=1');
  await expect(details(page)).toBeChecked();
  await expect(inspector(page)).toHaveCount(0);
  await expect(editor.text).toHaveValue(/name: ubuntu/);
  await expect(page.getByLabel('Virtual time')).toBeVisible();
  for (const name of ['Step', 'Share'])
    await expect(page.getByRole('button', { name, exact: true })).toBeVisible();
  await open(page, '/?lang=en&view=racks');
  await expect(page.getByText('Unknown value. Use one of: cluster')).toBeVisible();
  await expect(details(page)).not.toBeChecked();
  await expect(page.getByRole('region', { name: 'Timeline' })).toHaveCount(0);
  const before = await details(page).boundingBox();
  await details(page).click();
  await expect(details(page)).toBeChecked();
  expect(await details(page).boundingBox()).toEqual(before);
  await open(page, '/?lang=en');
  await expect(details(page)).toBeChecked();
  await chooseEntry(page, 'share/link');
  await expect(page.getByRole('dialog').getByRole('textbox')).toHaveValue(
    /view=cluster&details=1&panel=timeline#run=/,
  );
  await open(page, '/?lang=en&seed=1&details=0');
  await expect(details(page)).not.toBeChecked();
});

test('a visitor of the first release keeps files and layout', async ({ page, editor }) => {
  await page.addInitScript(() => {
    const files = [{ id: 1, name: 'mine.yaml', text: 'kind: Mine' }];
    localStorage.setItem('kubarium.files.1', JSON.stringify({ files, active: 1 }));
    localStorage.setItem('panels', JSON.stringify({ editor: 333, inspector: 300, dock: 200 }));
  });
  await open(page, '/?lang=en');
  await expect(editor.text).toHaveValue('kind: Mine');
  await expect(details(page)).toBeChecked();
  await expect(page.getByRole('region', { name: 'Timeline' })).toBeVisible();
  expect((await editor.region.boundingBox())!.width).toBeCloseTo(333, 0);
  await byId(page, 'Node/worker-1').getByRole('button').first().click();
  await expect(inspector(page)).toBeVisible();
  expect((await inspector(page).boundingBox())!.width).toBeCloseTo(300, 0);
});

test('the inspector scales a Deployment, and a whole course is in view @release', async ({
  page,
}) => {
  await open(page, '/?lang=en&pace=10&select=Deployment/default/web#template=deployment&wait=20s');
  await byId(page, 'action/scale/up').dblclick();
  const replicas = async () =>
    (
      await page.evaluate(() =>
        window.kubarium.kubectl('kubectl get deploy web -o jsonpath={.spec.replicas}'),
      )
    ).stdout;
  await expect.poll(replicas).toBe('5');
  await byId(page, 'button/lessons-page').click();
  await expect(byId(page, 'course/start')).toBeInViewport({ ratio: 1 });
});

test('a phone shows the story after Apply, with and without Details @release', async ({
  page,
  editor,
  cluster,
}) => {
  await page.setViewportSize(WINDOWS[2]!);
  await open(page, '/?lang=en');
  await editor.text.click();
  await expect(cluster.region).toBeHidden();
  await editor.apply.click();
  await expect(byId(page, 'caption')).toContainText('nginx');
  await expect(byId(page, 'caption')).toBeInViewport();
  await expect(cluster.node('worker-3')).toBeInViewport();
  await byId(page, 'button/settings').click();
  await byId(page, 'tab/terminal').click();
  await expect(page.getByRole('region', { name: 'Terminal' })).toBeInViewport();
  await page.evaluate(() => window.kubarium.keep());
  await open(page, '/?lang=en&seed=2');
  // The note about the earlier cluster must leave Apply free.
  await expect(byId(page, 'note/keep')).toBeVisible();
  await expect(page.getByRole('tab', { name: 'Cluster' })).toHaveCount(1);
  await editor.apply.click();
  await expect(cluster.region).toBeInViewport();
});
