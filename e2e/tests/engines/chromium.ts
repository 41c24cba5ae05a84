import { DiskProfile } from '../fixtures/DiskProfile.ts';
import { watchErrors } from '../fixtures/guardedTest.ts';
import type { Tab, WindowSize } from './Tab.ts';

/** Flags that Playwright passes by default, and that no user's browser has. */
const CONVENIENCES = [
  '--hide-scrollbars',
  '--disable-popup-blocking',
  '--disable-back-forward-cache',
  '--disable-background-timer-throttling',
  '--disable-backgrounding-occluded-windows',
  '--disable-renderer-backgrounding',
];

/** Starts Chromium with a profile on disk, and drives it in the same way as the other browsers. */
export async function startChromium(size: WindowSize): Promise<Tab> {
  const profile = new DiskProfile();
  const errors: string[] = [];
  const start = async () => {
    const context = await profile.start({ viewport: size, ignoreDefaultArgs: CONVENIENCES });
    await watchErrors(context, errors);
    return context.newPage();
  };
  let page = await start();
  return {
    version: page.context().browser()!.version(),
    errors,
    open: async (address) => void (await page.goto(address)),
    reload: async () => void (await page.reload()),
    evaluate: (expression) => page.evaluate(expression),
    clickAt: (x, y) => page.mouse.click(x, y),
    press: (...keys) => page.keyboard.press(keys.join('+')),
    picture: () => page.screenshot(),
    restart: async () => void (page = await start()),
    close: () => profile.remove(),
  };
}
