import type { Page, Route } from '@playwright/test';
import { expect } from '@playwright/test';
import { cp949 } from '../../../../src/tooling/testing/savedForms.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

test.use({ idleLoads: 'monaco' });

const MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: dropped }\n';

interface Dropped {
  readonly name: string;
  readonly bytes: readonly number[];
}

async function drop(page: Page, file: Dropped): Promise<void> {
  const dataTransfer = await page.evaluateHandle(({ name, bytes }) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([Uint8Array.from(bytes)], name));
    return transfer;
  }, file);
  await page.getByRole('main').dispatchEvent('drop', { dataTransfer });
}

test('a file dropped onto the page opens, or is refused in words @release', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  const utf16 = Array.from(`\uFEFF${MAP}`, (c) => c.charCodeAt(0)).flatMap((n) => [
    n & 255,
    n >> 8,
  ]);
  await drop(page, { name: 'map.yml', bytes: utf16 });
  await expect(editor.region.getByRole('button', { name: 'map.yml', exact: true })).toBeVisible();
  await expect(editor.region).toContainText('dropped');
  await drop(page, { name: 'photo.png', bytes: [0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 13] });
  await expect(editor.region.getByRole('alert')).toHaveText(
    'photo.png is not a text file (binary data on line 1). The file is available only in the terminal.',
  );
  await expect(editor.region).toContainText('dropped');
});

test('a file with CP949 comments is read-only until it is reopened', async ({ page, editor }) => {
  await page.goto('/?lang=en&seed=1');
  await drop(page, { name: 'map.yaml', bytes: [...cp949(`# 한\n${MAP}`)] });
  await expect(editor.region).toContainText('Line 1 of map.yaml has a comment that is not UTF-8');
  await expect(editor.text).not.toBeEditable();
  await editor.paste('pasted');
  await editor.apply.click();
  await expect(editor.region).toContainText('configmap/dropped created');
  await editor.region.getByRole('button', { name: 'Reopen as Korean (CP949)' }).press('Enter');
  await expect(editor.text).toBeFocused();
  await page.keyboard.press('ControlOrMeta+Z');
  await page.keyboard.type('#');
  await expect(editor.region).toContainText('## 한');
});

test('quotes from a slide are mended, problems are those of YAML 1.1, and the keyboard finds the way out', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&seed=1&paused=1');
  await editor.paste(`${MAP}data: { greeting: “hello” }\n`);
  const notes = editor.diagnostics;
  await expect(notes).toContainText('Line 4 These are curly quotes');
  await notes.getByRole('button', { name: 'Replace them with straight quotes' }).click();
  await expect(editor.region).toContainText('greeting: "hello"');
  await expect(notes).toBeHidden();

  await editor.paste(`apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    ssd: yes
spec:
  hostNetwork: on
  containers: [{ name: c, image: "nginx:1.27" }]
`);
  await expect(editor.region.locator('.squiggly-error, .squiggly-warning')).toHaveCount(1);
  const hint = editor.region.getByText('To leave the editor, press Esc, then Tab.');
  await editor.region.getByRole('button', { name: 'Apply', exact: true }).focus();
  await expect(hint).toBeHidden();
  await page.keyboard.press('Shift+Tab');
  await expect(editor.text).toBeFocused();
  await expect(hint).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(editor.text).not.toBeFocused();
  await expect(hint).toBeHidden();
});

test('Tab completes, Enter ends the line, and the caret keeps room below it', async ({
  page,
  editor,
}) => {
  await page.setViewportSize({ width: 1366, height: 641 });
  await page.goto('/?lang=en&paused=1');
  await editor.paste('apiVersion: v1\n');
  await editor.apply.focus();
  await editor.text.focus();
  const hint = editor.region.locator('.leave-hint');
  await expect(hint).toBeVisible();
  await page.keyboard.type('kind: ConfigM');
  await expect(hint).toBeHidden();
  await expect(page.locator('.suggest-widget.visible .focused')).toContainText('ConfigMap');
  await page.keyboard.press('Tab');
  await page.keyboard.type('\ndata:\npage: |\nhello');
  await expect(editor.text).toHaveValue(
    'apiVersion: v1\nkind: ConfigMap\ndata:\n  page: |\n    hello',
  );

  await page.keyboard.type(`${'\n'.repeat(25)}end`);
  // Monaco replaces a line's element when it colors it, so the line is found and measured at once.
  const linesBelow = () =>
    editor.region.locator('.monaco-pane').evaluate((pane) => {
      const line = [...pane.querySelectorAll('.view-line')].find((l) =>
        l.textContent.includes('end'),
      );
      if (!line) return 0;
      const { bottom, height } = line.getBoundingClientRect();
      return (pane.getBoundingClientRect().bottom - bottom) / height;
    });
  await expect.poll(linesBelow).toBeGreaterThan(1.9);
});

test('React does not render with each key in a line', async ({ page, editor }) => {
  await page.addInitScript(() => {
    // React reports each commit to its developer tools, also in a production build.
    const hook = {
      supportsFiber: true,
      inject: () => 1,
      onCommitFiberRoot: () => performance.mark('commit'),
    };
    Object.assign(window, { __REACT_DEVTOOLS_GLOBAL_HOOK__: hook });
  });
  const commits = () => page.evaluate(() => performance.getEntriesByName('commit').length);
  await page.goto('/?lang=en&seed=1&paused=1');
  await editor.paste(`${MAP}# `);
  await expect(page.locator('[data-id="button/draft"]')).toBeVisible();
  const before = await commits();
  expect(before).toBeGreaterThan(0);
  const words = 'one more word '.repeat(4);
  await page.keyboard.type(words);
  await expect(editor.text).toHaveValue(`${MAP}# ${words}`);
  // Parts of the page that load late may still appear meanwhile.
  expect((await commits()) - before).toBeLessThan(words.length / 2);
});

test('the editor guides from a blank file to a Service for its Pod', async ({ page, editor }) => {
  const accept = async (label: string): Promise<void> => {
    await expect(page.locator('.suggest-widget.visible .focused .label-name')).toHaveText(label);
    await page.keyboard.press('Tab');
  };
  await page.goto('/?lang=en&paused=1');
  await page.getByRole('button', { name: 'Templates' }).click();
  await page.getByRole('button', { name: 'Write your own' }).click();
  await expect(editor.region.getByText('Type a kind, such as Pod')).toBeVisible();
  await expect(editor.text).toBeFocused();
  await page.keyboard.type('Pod');
  await accept('Pod');
  await page.keyboard.type('shop');
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type('\n---\nkind: Service\nmetadata:\nname: shop\n');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.type('spec:\nsel');
  await accept('selector');
  await accept('app: shop');
  await expect(editor.text).toHaveValue(
    /\n---\nkind: Service\nmetadata:\n {2}name: shop\nspec:\n {2}selector:\n {4}app: shop$/,
  );
  await page.keyboard.press('ControlOrMeta+K');
  await page.keyboard.press('ControlOrMeta+I');
  await expect(page.getByText('The Service sends traffic to Pods').first()).toBeVisible();
});

/** Typed with every space, as from a book. */
const PRINTED = `apiVersion: v1
kind: Pod
metadata:
  name: web

spec:
  containers:
  - name: web
    args:
      - |
        a: b
status: {}`;

const savedText = (page: Page): Promise<string> =>
  page.evaluate(() => JSON.parse(localStorage['kubarium.files.1'] ?? '{}').files?.[0].text);

test('Monaco loads with the first touch, in the same place, and keeps caret and keys', async ({
  page,
  editor,
}) => {
  const held: Route[] = [];
  await page.route('**/MonacoPane-*.js', (route) => void held.push(route));
  await page.goto('/?lang=en&paused=1&details=0');
  await expect(editor.region.getByRole('button', { name: 'See draft' })).toBeHidden();
  await page.evaluate(() => window.kubarium.ready);
  expect(held).toEqual([]);
  await editor.text.press('ControlOrMeta+Home');
  await expect.poll(() => held.length).toBe(1);
  await page.keyboard.type('\n');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.type('x:\ny:\n');
  await page.keyboard.press('Tab');
  await page.keyboard.type('z: 1\n');
  await page.keyboard.press('Backspace');
  await page.keyboard.type('w: 1\n---\nv: 1');
  await expect(editor.text).toHaveValue(/^x:\n {2}y:\n {6}z: 1\n {2}w: 1\n---\nv: 1\n/);
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.type(PRINTED);
  await expect(editor.text).toHaveValue(PRINTED);
  await page.keyboard.type('\n---\nmetadata:\n  name: ab\n ');
  await expect(editor.region.getByRole('button', { name: 'See draft' })).toBeVisible();
  const before = await editor.apply.boundingBox();
  await held[0]!.continue();
  await editor.region.locator('.view-line').first().waitFor();
  expect(await editor.apply.boundingBox()).toEqual(before);
  await page.keyboard.type(` namespace: cd\n---\n${PRINTED}`);
  await expect
    .poll(() => savedText(page))
    .toBe(`${PRINTED}\n---\nmetadata:\n  name: ab\n  namespace: cd\n---\n${PRINTED}`);
});

test('text that is filled in or inserted at once arrives unchanged @release', async ({
  page,
  editor,
}) => {
  const yaml = (name: string): string =>
    `metadata:\n  name: ${name}\ndata:\n${'  a:\n    - ["b", { c: d }]\n'.repeat(30)}kind: X\n`;
  const saved = (): Promise<string> => savedText(page);
  await page.goto('/?lang=en');
  await editor.text.fill(yaml('plain'));
  await expect.poll(saved).toBe(yaml('plain'));
  await editor.focus();
  await editor.text.fill(yaml('focused'));
  await expect.poll(saved).toBe(yaml('focused'));
  await editor.apply.focus();
  await editor.text.fill(yaml('blurred'));
  await page.keyboard.insertText(yaml('more'));
  await expect.poll(saved).toBe(yaml('blurred') + yaml('more'));
});

test.describe('on a small laptop', () => {
  test.use({ viewport: { width: 1366, height: 768 } });

  /** Returns how many lines fit into the editor's text. */
  const lines = (page: Page): Promise<number> =>
    page
      .locator('.editor-text')
      .evaluate((e) => e.clientHeight / Number.parseFloat(getComputedStyle(e).lineHeight));

  test('answers fold into one line, and long pasted lines wrap @release', async ({
    page,
    editor,
  }) => {
    await page.goto('/?lang=en&pace=10');
    const maps = Array.from({ length: 12 }, (_, i) => MAP.replace('dropped', `c${i}`));
    const pod = `{ apiVersion: v1, kind: Pod, metadata: { name: big }, spec: { containers: [{ name: c, image: nginx, resources: { requests: { cpu: 99 } } }] } }`;
    await editor.paste([...maps, pod].join('---\n'));
    await page.keyboard.press('ControlOrMeta+Enter');
    await expect(page.getByRole('button', { name: '1 problem' })).toHaveCount(1);
    await expect(editor.region.locator('.view-line', { hasText: '99' })).not.toContainText(
      'apiVersion',
    );
    await expect(editor.answers.getByRole('listitem')).toHaveCount(0);
    await expect.poll(() => lines(page)).toBeGreaterThan(15);
    await editor.region.getByRole('button', { name: '13 objects created' }).click();
    await expect(editor.answers.getByRole('listitem')).toHaveCount(13);
  });

  test('a lesson leaves 15 lines of its file, and no files behind @release', async ({
    page,
    editor,
  }) => {
    const files = editor.region.locator('[aria-pressed]');
    await page.goto('/?lang=en&lesson=canary');
    await expect(files).toHaveText(['shop.yaml']);
    const line = page.getByRole('textbox', { name: 'Command line' });
    await page.keyboard.press('ControlOrMeta+Enter');
    await expect(editor.region).toContainText('3 objects unchanged');
    await expect.poll(() => lines(page)).toBeGreaterThan(15);
    await page.getByRole('tab', { name: 'Terminal' }).click();
    await line.pressSequentially('vi notes.txt\n');
    await expect(page.getByRole('textbox', { name: 'File notes.txt' })).toBeFocused();
    await page.keyboard.type('ia');
    await page.keyboard.press('Control+s');
    await page.keyboard.type('b');
    await page.keyboard.press('Control+s');
    await new TaskStrip(page).press('leave');
    await expect(files).toHaveText(['nginx.yaml', 'ubuntu.yaml']);
    await (await editor.openList()).getByRole('button', { name: 'Trash' }).click();
    await expect(page.getByRole('button', { name: 'Restore notes.txt' })).toBeVisible();
  });
});

test("values.yaml is saved and not checked, and a task's line is in sight on a phone @release", async ({
  page,
  editor,
}) => {
  // The terminal arrives while a menu is open, and must leave it open.
  const terminalCode = new Promise<Route>(
    (held) => void page.route('**/ScreenTerminal-*.js', held),
  );
  await page.goto('/?lang=en&lesson=helm');
  await expect(editor.region).toContainText('This file is not a manifest');
  await expect(editor.apply).toHaveCount(0);
  await editor.text.press('ControlOrMeta+Enter');
  await expect(editor.region).toContainText('Saved.');
  const list = await editor.openList();
  await expect(list.locator('[aria-current]')).toBeFocused();
  await (await terminalCode).continue();
  await page.unroute('**/ScreenTerminal-*.js');
  await expect(page.locator('.xterm')).toBeVisible();
  await list.getByRole('button', { name: 'lesson/shop/Chart.yaml', exact: true }).click();
  await expect(
    editor.region.getByRole('button', { name: 'lesson/shop/Chart.yaml', exact: true }),
  ).toBeInViewport({ ratio: 1 });

  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/?lang=en&lesson=first-rollout');
  await new TaskStrip(page).expectPhase('open');
  await page.getByRole('tab', { name: 'Editor' }).click();
  const line = editor.region.locator('.task-line');
  await expect(line).toContainText('image: nginx:1.27');
  await expect(line).toBeInViewport();
  await expect(editor.apply).toBeInViewport({ ratio: 1 });
  await editor.focus();
  await expect(line).toBeInViewport();
});
