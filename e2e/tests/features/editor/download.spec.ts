import type { BrowserContext, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { DOWNLOAD_HOST } from '../../../../src/clients/download/addresses.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

const EXAMPLES = 'https://k8s.io/examples';

/** Answers in place of the host; NAME.yaml is the ConfigMap NAME. Returns the names of the requested files. */
async function serveFiles(context: BrowserContext): Promise<string[]> {
  const names: string[] = [];
  await context.addCookies([{ name: 'login', value: 'a', url: `https://${DOWNLOAD_HOST}` }]);
  await context.route(`https://${DOWNLOAD_HOST}/**`, async (route) => {
    const request = route.request();
    const name = /(\w+)\.yaml$/.exec(request.url())![1]!;
    const { cookie, referer } = await request.allHeaders();
    names.push([name, cookie, referer].filter(Boolean).join(' '));
    const body = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;
    await route.fulfill({ body, headers: { 'access-control-allow-origin': '*' } });
  });
  return names;
}

async function answer(page: Page, file: string, button: string): Promise<void> {
  const dialog = page.getByRole('dialog').filter({ hasText: file });
  await expect(dialog).toContainText(DOWNLOAD_HOST);
  await dialog.getByRole('button', { name: button, exact: true }).click();
}

/** Removes the requests for the host from what the guard has noted. */
function allowHost(guard: string[]): void {
  guard.splice(
    0,
    Infinity,
    ...guard.filter((line) => !line.startsWith(`https://${DOWNLOAD_HOST}/`)),
  );
}

test.use({ serviceWorkers: 'block' });

test('asks once for what the user types or pastes, until that is taken back; a shared run needs no download', async ({
  page,
  context,
  terminal,
  editor,
  guard,
}) => {
  const names = await serveFiles(context);
  await page.goto('/?lang=en&seed=1&scenario=playground&paused=1');
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await terminal.enter(`kubectl apply -f ${EXAMPLES}/one.yaml`);
  await expect(page.getByRole('dialog')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(terminal.region).toContainText('was not allowed');
  expect(names).toEqual([]);

  await expect(terminal.line).toBeFocused();
  await terminal.enter(
    `for n in one two; do curl -s ${EXAMPLES}/$n.yaml | kubectl create -f -; done`,
  );
  await answer(page, 'content/en/examples/one.yaml', 'Allow downloads');
  await expect(terminal.region).toContainText('configmap/two created');

  const scripted = page.evaluate(
    (l) => window.kubarium.kubectl(l),
    `apply -f ${EXAMPLES}/three.yaml`,
  );
  await answer(page, 'three.yaml', "Don't download");
  expect((await scripted).exitCode).toBe(1);

  const hash = await page.evaluate(() => window.kubarium.hash());
  await chooseEntry(page, 'share/link');
  const link = await page.getByRole('textbox', { name: 'Link to this moment' }).inputValue();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByText('identical to the original')).toBeVisible();
  expect(await page.evaluate(() => window.kubarium.hash())).toBe(hash);
  await expect(page.locator('[data-id="Node/node01"]').first()).toBeVisible();

  await editor.paste('https://github.com/o/r/blob/main/four.yaml');
  await expect(editor.region).toContainText('{name: four}');
  await page.getByRole('button', { name: 'Help' }).click();
  await page.getByRole('button', { name: 'Take back' }).click();
  await page.keyboard.press('Escape');
  await editor.paste(`${EXAMPLES}/five.yaml`);
  await answer(page, 'five.yaml', "Don't allow");
  await expect(editor.region.getByRole('alert').first()).toContainText('five.yaml was not opened');
  await expect(editor.region).toContainText('To change your choice');
  await expect(editor.region).toContainText('{name: four}');
  await editor.region.getByRole('button', { name: 'Apply' }).click();
  await expect(editor.region).not.toContainText('five.yaml was not opened');
  expect(names).toEqual(['one', 'two', 'four']);
  allowHost(guard);
});
