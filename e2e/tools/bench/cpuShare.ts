import type { Browser } from '@playwright/test';
import { wait } from './shared.ts';

const SAMPLE_MS = 20_000;

/** The time in which the browser finishes compiling and collecting garbage, ms. */
export const SETTLE_MS = 10_000;

export const UNIT = '% of a core';

/** Returns the share of one core that all processes of a browser use, in percent. */
export async function cpuShare({ browser }: { readonly browser: Browser }): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const read = async () => (await session.send('SystemInfo.getProcessInfo')).processInfo;
  await wait(SETTLE_MS);
  const before = new Map((await read()).map(({ id, cpuTime }) => [id, cpuTime]));
  await wait(SAMPLE_MS);
  const used = (await read()).map(({ id, cpuTime }) => cpuTime - (before.get(id) ?? 0));
  return (100 * used.reduce((sum, seconds) => sum + seconds)) / (SAMPLE_MS / 1000);
}
