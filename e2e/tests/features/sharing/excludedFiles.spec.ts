import { expect } from '@playwright/test';
import { decodeText } from '../../../../src/app/base/link/shareCode.ts';
import { test } from '../../fixtures/diskTest.ts';
import { chooseEntry } from '../../fixtures/places.ts';

test('after a reload, Share names the build that read an excluded file, and can leave it out', async ({
  page,
  terminal,
}) => {
  await page.goto('/?lang=en&scenario=small&paused=1&details=1');
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await terminal.enter(
    'echo KEY=hunter2 > .env',
    'cp .env copy.txt',
    "printf 'FROM busybox\\nCOPY .env /\\n' > Dockerfile",
    'docker build -t me/app:1 .',
  );
  await expect(terminal.region).toContainText('Successfully tagged');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await page.evaluate(() => window.kubarium.ready);

  await chooseEntry(page, 'share/link');
  const dialog = page.getByRole('dialog');
  const address = dialog.getByRole('textbox', { name: 'Link to this moment' });
  const shared = async () => decodeText((await address.inputValue()).split('#run=')[1]!);
  await expect(dialog).toContainText('docker build -t me/app:1 . used .env');
  await expect(dialog.getByRole('checkbox', { name: 'copy.txt' })).not.toBeChecked();
  await expect(dialog.getByRole('button', { name: 'Save as a file' })).toBeDisabled();
  await expect(dialog).toContainText('the link opens a new, empty cluster');
  await expect(dialog).toContainText('list the file in .dockerignore');
  await page.setViewportSize({ width: 1366, height: 641 });
  await dialog.getByRole('tab', { name: 'Copy embed' }).click();
  await dialog.getByRole('checkbox', { name: 'Show exactly this moment' }).check();
  await expect(dialog.getByRole('button', { name: 'Leave out the history' })).toBeInViewport();
  await dialog.getByRole('tab', { name: 'This moment' }).click();
  await dialog.getByRole('button', { name: 'Include the file' }).click();
  expect(await shared()).toContain('hunter2');
  await dialog.getByRole('checkbox', { name: '.env' }).uncheck();
  await expect(address).toBeHidden();
  await dialog.getByRole('button', { name: 'Leave out the history' }).click();
  expect(await shared()).not.toContain('hunter2');

  const link = await address.inputValue();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByText('shared without their history')).toBeVisible();
  const nodes = await page.evaluate(() => window.kubarium.kubectl('get nodes'));
  expect(nodes.stdout).toMatch(/worker-1 +Ready/);
});
