import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

test('the race at 360 px: its clock, keys, slider, table and sources', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 600 });
  await page.goto('/?lang=en&seed=1&embed=race');
  await page.keyboard.press('Shift');
  const race = page.locator('[data-id="race"]');
  const verdict = page.locator('[data-id="caption"]');
  const rows = race.getByRole('table', { name: 'Race' }).getByRole('row');
  await expect(verdict).toContainText('only the userspace mode is clearly slower');
  await expect(rows).toHaveText([
    'modetimebasis',
    /^userspace1\d\d µsfitted to measurements$/,
    /^iptables\d\d µsfitted to measurements$/,
    /^ipvs\d\d µsestimated, lower bound$/,
    /^nftables\d\d µsfitted to measurements$/,
    /^ebpf\d\d µsfitted to measurements, lower bound$/,
  ]);
  const widths = () =>
    race.locator('.race-bar').evaluateAll((bars) => bars.map((bar) => bar.clientWidth));
  const before = await widths();

  await race.getByRole('button', { name: 'Race' }).press('Enter');
  await expect(verdict).toHaveAttribute('aria-live', 'off');
  const slider = race.getByRole('slider', { name: 'Services' });
  await slider.press('ArrowRight');
  await expect(slider).toHaveValue('1000');
  await expect(race.locator('[data-going]')).toHaveCount(0);
  await race.getByRole('button', { name: /^30\s000$/ }).click();
  await expect(verdict).toContainText(
    /With 30\s000 Services, iptables takes 2\.\d times as long as nftables/,
  );
  const grown = (await widths()).map((px, i) => px > before[i]!);
  expect(grown).toEqual([true, true, false, false, false]);
  const ipvs = race.locator('[data-id="race/ipvs"]');
  const ebpf = race.locator('[data-id="race/ebpf"]');
  await expect(ipvs).not.toContainText(/no growth|×/);
  await expect(ebpf).toContainText(/limit over 65\s536/);
  expect(await race.evaluate((e) => e.scrollWidth - e.clientWidth)).toBe(0);
  await expect(race.getByText('Figures and sources')).toBeInViewport({ ratio: 1 });
  await slider.press('Home');
  await expect(slider).toHaveAttribute('aria-valuetext', /as in this cluster/);

  await page.evaluate(() => window.kubarium.ready);
  await expect(page.getByRole('region', { name: 'Editor' })).toHaveCount(0);
  await race.getByText('Figures and sources').click();
  await expect(race.getByRole('radio', { name: 'iptables-legacy' })).toBeChecked();
  await race.getByRole('button', { name: /^10\s000$/ }).click();
  await expect(ipvs).toContainText('published: 1.52× nftables');
  await expect(ebpf).not.toContainText('limit');
  const percentiles = race.getByRole('table', { name: /^Percentiles with 10\s000/ });
  await expect(percentiles.getByRole('row', { name: /^iptables/ })).toContainText(
    /104 µs.*p50 124/,
  );
  const syncs = race.getByRole('table', { name: /^Writing the rules/ }).locator('tbody tr');
  await expect(syncs).toHaveCount(10);
  await expect(syncs.nth(2)).toContainText(/iptables.*40\.1 s.*published/);
  await race.locator('label', { hasText: 'iptables-nft' }).click();
  await expect(rows.nth(2)).toContainText('171 µs');
});

test('the race fails in every mode while the Service has no ready Pod @release', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/?lang=en&seed=1&embed=race');
  const times = page.getByRole('table', { name: 'Race' }).locator('td:nth-child(2)');
  await expect(times).toHaveText(Array(5).fill(/\d µs/));
  await expect(page.locator('[data-going]')).toHaveCount(0);
  await page.evaluate(async () => {
    await window.kubarium.ready;
    await window.kubarium.kubectl('kubectl scale deploy web --replicas=0');
    await window.kubarium.advance('5s');
  });
  await expect(times).toHaveText(Array(5).fill('failed'));
  await expect(page.locator('.race-bar')).toHaveCount(0);
  await expect(page.locator('[data-id="caption"]')).toContainText('web has no ready Pod');
});

test('a request that a NetworkPolicy blocks in Path fails in the race too @release', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/?lang=en&seed=1&view=traffic');
  await page.getByRole('button', { name: 'Add an example' }).click();
  const iptables = page.getByRole('radio', { name: 'iptables' });
  await expect(iptables).toHaveAccessibleDescription(/µs$/);
  await page.getByRole('combobox', { name: 'Case' }).selectOption('policy');
  await expect(iptables).toHaveAccessibleDescription('on its way');
  await page.locator('[data-id^="beat/"]').last().click();
  await expect(iptables).toHaveAccessibleDescription('dropped by policy web-policy');
  await page.getByRole('tab', { name: 'Race' }).click();
  const times = page.getByRole('table', { name: 'Race' }).locator('td:nth-child(2)');
  const dropped = 'dropped by NetworkPolicy web-policy';
  await expect(times).toHaveText(Array(5).fill('not tried yet').with(1, dropped));
  await expect(page.locator('[data-id="caption"]')).toContainText('web-policy dropped the last');
});
