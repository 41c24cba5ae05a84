import { test } from '@playwright/test';
import { BY_HAND } from './byHand.ts';
import { startChromium } from './chromium.ts';
import { walkMainUses, WINDOWS } from './mainUses.ts';

test('the three main uses work in an everyday browser, and the work survives a restart', async () => {
  test.slow();
  await walkMainUses(await startChromium(WINDOWS.wide), { moreUses: BY_HAND });
});
