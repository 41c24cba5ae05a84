import { expect } from '@playwright/test';
import { Prng } from '../../../src/engine/sim/Prng.ts';
import { test } from '../fixtures/test.ts';
import type { Target } from './checks.ts';
import { parseSeeds } from './parseSeeds.ts';

const ACTIONS = 120;

const STARTS = [
  '',
  'details=1&pace=10',
  'view=traffic&details=0',
  'view=application&details=0#template=shop',
  'lesson=first-pod',
  'lecture=running-apps',
];
const KEYS =
  'Escape Escape Tab Enter Space ArrowLeft ArrowRight ArrowDown PageDown Delete a / ? Control+z Control+Enter'.split(
    ' ',
  );

/** Runs in the page. Returns the controls that a finger can reach, apart from links that leave the page. */
function reachableControls(): Target[] {
  const controls =
    'button, a[href^="?"], input, textarea, summary, [role^=menuitem], [role=option], [tabindex]';
  return [...document.querySelectorAll(controls)].flatMap((control) => {
    const { left, top, width, height } = control.getBoundingClientRect();
    const [x, y] = [left + width / 2, top + height / 2];
    const name =
      control.getAttribute('data-id') ?? control.ariaLabel ?? control.textContent.slice(0, 30);
    return control.contains(document.elementFromPoint(x, y)) ? [{ name, x, y }] : [];
  });
}

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

// The clock runs and nothing waits, so a seed does not repeat exactly. That makes this a search for
// faults, which runs on request; each fault that it finds gets a test of its own.
const seeds = process.env['KUBARIUM_MONKEY'];

for (const seed of seeds ? parseSeeds(seeds) : []) {
  test(`random taps and keys on a phone cause no error, seed ${seed}`, async ({ page, guard }) => {
    const random = new Prng(seed);
    const pick = <T>(items: readonly T[]): T => items[random.int(items.length)]!;
    const steps = [`/?lang=${pick(['en', 'ko'])}&${STARTS[seed % STARTS.length]}`];
    page.on('filechooser', () => undefined);
    page.on('popup', (popup) => void popup.close());
    await page.goto(steps[0]!);
    await page.waitForFunction(() => window.kubarium?.ready.then(() => true));
    while (steps.length <= ACTIONS) {
      // Unlike `evaluate`, this survives a control that reloads the page.
      const targets = await (
        await page.waitForFunction(reachableControls)
      )
        .jsonValue()
        .catch(() => []);
      const untried = targets.filter(({ name }) => !steps.includes(name));
      if (targets.length === 0 || random.int(5) === 0) {
        steps.push(pick(KEYS));
        await page.keyboard.press(steps.at(-1)!);
      } else {
        const { name, x, y } = pick(untried.length > 0 && random.int(2) ? untried : targets);
        steps.push(name);
        await page.touchscreen.tap(x, y);
      }
      expect(guard, steps.join(' → ')).toEqual([]);
    }
  });
}
