import type { Route } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

const BLOCK = `kubectl run web --image=httpd --dry-run=client -o yaml > pod.yaml # it's a draft
vi pod.yaml
kubectl apply -f pod.yaml && kubectl wait --for=condition=Ready pod/web --timeout=1h
kubectl port-forward web 8080:9898
`;

test('a pasted block waits at vi, and a second shell and the browser reach the port of the first', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/?lang=en&seed=1&pace=10');
  await page.getByRole('tab', { name: 'Terminal' }).click();
  const terminal = page.getByRole('region', { name: 'Terminal' });
  const line = terminal.getByRole('textbox', { name: 'Command line' });
  await page.evaluate((text) => navigator.clipboard.writeText(text), BLOCK);
  await line.press('ControlOrMeta+V');
  await expect(terminal.getByRole('textbox', { name: 'File pod.yaml' })).toBeFocused();
  await page.keyboard.type(':%s/httpd/stefanprodan\\/podinfo/\n:wq\n');
  await expect(terminal).toContainText('second terminal');
  await terminal.getByRole('button', { name: 'New shell' }).click();
  await terminal.getByRole('checkbox').check();
  await line.fill('curl -s localhost:8080 | grep message');
  await line.press('Enter');
  await expect(terminal.getByRole('log')).toContainText('greetings from podinfo');
  await terminal.getByRole('button', { name: 'Shell 1' }).click();
  await expect(terminal.getByRole('log')).toContainText('Handling connection for 8080');
  await page.getByRole('tab', { name: 'Application' }).click();
  const [address, shown] = [
    page.locator('[data-id="browser/address"]'),
    page.locator('.browser-page'),
  ];
  await expect(address).toHaveValue('localhost:8080/');
  await address.press('Enter');
  await expect(shown.getByRole('heading')).toContainText('greetings from podinfo');
  await expect(shown).toHaveCSS('background-color', 'rgb(52, 87, 124)');
  await address.fill('localhost:8081');
  await address.press('Enter');
  await expect(shown).toContainText('kubectl port-forward deployment/NAME 8081:');
});

test('no key is lost while the terminal loads, after a dialog or to a clicked button', async ({
  page,
  terminal,
}) => {
  const code = new Promise<Route>((held) => void page.route('**/ScreenTerminal-*.js', held));
  const asksToLeave = () =>
    page.evaluate(() => !window.dispatchEvent(new Event('beforeunload', { cancelable: true })));
  await page.goto('/?lang=en&paused=1');
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await terminal.type('expr 40 + 3<Backspace>2\nsleep 1d\nec');
  await (await code).continue();
  await expect(terminal.region).toContainText(/42.*sleep 1d\s*ec/);
  await chooseEntry(page, 'share/link');
  await page.getByRole('dialog').press('Escape');
  await expect(terminal.line).toBeFocused();
  await expect.poll(asksToLeave).toBe(false);
  await page.keyboard.down('Control');
  expect(await asksToLeave()).toBe(true);
  await page.keyboard.up('Control');
  await terminal.region.getByRole('checkbox').check();
  await terminal.type('ho next\n');
  await expect(terminal.region.getByRole('log')).toContainText('echo next');

  const details = page.getByRole('switch', { name: 'Details' });
  const checked = await details.isChecked();
  await details.click();
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await expect(details).toBeChecked({ checked: !checked });
  await terminal.type('<Shift+Tab><Tab> ');
  await expect(details).toBeChecked({ checked });
  await expect(terminal.region).not.toContainText('kubectl is connected');
});

test('Korean text lines up when its font arrives late, and Undo leaves the focus in the terminal', async ({
  page,
  terminal,
}) => {
  const font = new Promise<Route>((held) => void page.route('**/d2coding*.woff2', held));
  await page.goto('/?lang=en&paused=1&panel=terminal');
  await terminal.enter(`echo ${'한'.repeat(20)}Z; echo ${'ab'.repeat(20)}Z`);
  const rows = page.locator('.xterm-rows > div', { hasText: /^(한{20}|(ab){20})Z/ });
  await expect(rows).toHaveCount(2);
  await (await font).continue();
  await page.evaluate(() => document.fonts.load('1em D2Coding', '한').then(() => undefined));
  // xterm.js can replace its rows, so they are found and measured at once.
  const offset = () =>
    page.locator('.xterm-rows').evaluate(({ children }) => {
      const all = [...children].filter((row) => /^(한|ab)+Z/.test(row.textContent));
      const [korean, latin] = all.map((row) => row.lastElementChild!.getBoundingClientRect().right);
      return Math.abs(korean! - latin!);
    });
  await expect.poll(offset).toBeLessThan(2);

  await page.evaluate(() => window.kubarium.kubectl('create configmap mine'));
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(terminal.region).toContainText('note: the last change was undone');
  await expect(terminal.line).toBeFocused();
});
