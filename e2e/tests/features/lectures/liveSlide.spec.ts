import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import {
  exampleLecture,
  PICTURE_EXAMPLES,
} from '../../../../src/tooling/testing/pictureExamples.ts';
import { sweep } from '../../../../src/tooling/testing/sweep.ts';
import { test } from '../../fixtures/test.ts';

test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' });

const PICTURE = '.lecture-stage .slide-picture';
const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

async function openSlide(page: Page, query: string): Promise<void> {
  await page.goto(`/?lang=en&${query}`);
  await page.locator('[data-step][aria-busy="false"] .run-picture').waitFor();
  await expect(page.locator(`${PICTURE} [data-waiting]`)).toHaveCount(0);
  await page.evaluate(() => document.fonts.ready);
}

/** Returns each text of the picture with its place and the size of its type. Numbers and the ends of curves may change with the clock. */
function textsOf(page: Page) {
  return page.locator(PICTURE).evaluate((picture) =>
    [...picture.querySelectorAll('*')]
      .filter((one) => one.childElementCount === 0 || one.matches('.picks b'))
      .filter((one) => /^\D+$/.test(one.textContent.trim()))
      .filter(
        (one) => !one.closest('.sr, .load-curve-name') && one.getBoundingClientRect().width > 1,
      )
      .map((one) => {
        const { x, y, width } = one.getBoundingClientRect();
        const isDrawn = one instanceof SVGGraphicsElement;
        const scale = isDrawn ? one.getScreenCTM()!.a : width / (one as HTMLElement).offsetWidth;
        const size = scale * parseFloat(getComputedStyle(one).fontSize);
        return { text: one.textContent, x, y, size };
      }),
  );
}

const viewOf = ({ view, show, scene, inside }: Record<string, unknown>): string =>
  JSON.stringify({ view, show, scene, inside: inside && true });
const VIEWS = [...new Map(PICTURE_EXAMPLES.map((one) => [viewOf(one.picture), one]))].filter(
  ([name]) => !/terminal|members/.test(name),
);
const SAMPLE = VIEWS.filter(([name]) => /^\{"view":"application"\}$|"schedule"/.test(name));

for (const [name, example] of sweep(VIEWS, SAMPLE))
  test(`going live moves nothing in ${name}, and its text stays legible`, async ({
    page,
    terminal,
  }) => {
    await page.route('**/one.yaml', (route) => route.fulfill({ body: exampleLecture([example]) }));
    await openSlide(page, 'lecture=one.yaml');
    await expect.poll(() => textsOf(page)).not.toEqual([]);
    const before = await textsOf(page);
    await page.keyboard.press('Escape');
    await expect(terminal.line).toBeFocused();
    await page.locator('.live-tools[aria-busy="false"]').waitFor();
    const after = await textsOf(page);
    const moved = before.filter(
      (a) => !after.some((b) => a.text === b.text && Math.hypot(a.x - b.x, a.y - b.y) <= 1),
    );
    expect(moved).toEqual([]);
    expect(after.filter(({ size }) => size < 11)).toEqual([]);
  });

test('a live slide follows commands, shows six Pods whole, and returns unchanged', async ({
  page,
  terminal,
}) => {
  await openSlide(page, 'lecture=chapter-storage&step=read-write-once');
  const before = await textsOf(page);
  await page.keyboard.press('Escape');
  // These keys come before the terminal, and B would blank the slide.
  await page.keyboard.type('kubectl cordon worker-2; kubectl scale deploy db --replicas=3\n');
  await expect(terminal.region).toContainText('deployment.apps/db scaled');
  await expect(terminal.region.locator('.terminal-shell')).toHaveCSS('font-size', '22px');
  const rows = terminal.region.locator('.xterm-rows > div');
  await expect(rows).toHaveCount(4);
  await byId(page, 'live/skip').click();
  await expect(page.locator(`${PICTURE} svg text`, { hasText: 'Running' })).toHaveCount(2);

  await terminal.enter('kubectl create deployment web --image=nginx:1.27 --replicas=3');
  await expect(page.locator(`${PICTURE} [data-id^="Pod/default/web-"]`)).toHaveCount(3);
  await terminal.enter('kubectl get pods -o wide');
  await expect(rows.filter({ hasText: /^(db|web)-.*worker-\d.*<none>\s+<none>/ })).toHaveCount(6);
  await expect(rows.filter({ hasText: /^NAME/ })).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Control+u');
  await expect(rows).toHaveCount(4);

  await byId(page, 'live/application').click();
  await byId(page, 'what-if/node').click();
  await expect(terminal.region).toContainText('minikube node stop worker-');
  await page.keyboard.press('PageDown');
  await expect(terminal.region).toHaveCount(0);
  await expect.poll(() => textsOf(page)).toEqual(before);
});
