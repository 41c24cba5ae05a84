import { expect } from '@playwright/test';
import { test } from './fixtures/test.ts';

test('the race at 360 px: its clock, keys, slider, table and hops', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 600 });
  await page.goto('/?lang=en&seed=1&embed=race');
  await page.keyboard.press('Shift');
  const race = page.locator('[data-id="race"]');
  const verdict = page.locator('[data-id="caption"]');
  const rows = race.getByRole('table', { name: 'Race' }).getByRole('row');
  await expect(verdict).toContainText('the three kernel modes tie');
  await expect(rows).toHaveText([
    'modetimebasis',
    /^userspace1\d\d µsfitted to measurements$/,
    /^iptables\d\d µsfitted to measurements$/,
    /^ipvs\d\d µsassumed$/,
    /^nftables\d\d µsfitted to measurements$/,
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
  await slider.press('End');
  await expect(verdict).toContainText(/With 30\s000 Services iptables takes 2\.\d times/);
  expect((await widths()).map((px, i) => px > before[i]!)).toEqual([true, true, false, false]);
  expect(await race.evaluate((e) => e.scrollWidth - e.clientWidth)).toBe(0);
  await expect(race.getByText('Figures and sources')).toBeInViewport({ ratio: 1 });
  await slider.press('Home');
  await expect(slider).toHaveAttribute('aria-valuetext', /as in this cluster/);

  await race.getByRole('button', { name: 'Hops in ipvs' }).press('Enter');
  await expect(race.getByRole('list', { name: 'Hops in ipvs' })).toContainText('One hash lookup');
  await page.evaluate(() => window.kubarium.ready);
  await expect(page.getByRole('region', { name: 'Editor' })).toHaveCount(0);
  await race.getByText('Figures and sources').click();
  await expect(race.getByRole('radio', { name: 'iptables-legacy' })).toBeChecked();
});
