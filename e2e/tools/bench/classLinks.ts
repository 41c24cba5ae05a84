// The links that a class opens, over a slow network: part of `classroom`, or `npm run bench -- class-links`.
import type { Browser, Page } from '@playwright/test';
import { test } from '@playwright/test';
import { markFirstCommand, markReady, markShown, timeOfMark } from './shared.ts';
import type { SlowServer } from './slowLink.ts';
import { measureByTurns } from './slowRounds.ts';

const SLIDE = '[data-step="election.1"][aria-busy="false"]';

const LINKS = [
  {
    id: 'lesson',
    query: '?lesson=first-pod',
    goal: 'has answered its first command',
    markDone: (page: Page) => page.addInitScript(markFirstCommand),
  },
  {
    id: 'lecture',
    query: '?lecture=core-concepts&step=election',
    goal: 'has drawn its slide',
    markDone: (page: Page) => page.addInitScript(markShown, SLIDE),
  },
];

async function visit(
  browser: Browser,
  server: SlowServer,
  locale: string,
  { query, markDone }: (typeof LINKS)[number],
) {
  const page = await browser.newPage({ locale });
  await page.addInitScript(markReady);
  await markDone(page);
  await page.goto(server.url + query);
  const time = await timeOfMark(page, 'done');
  const origin = await page.evaluate(() => performance.timeOrigin);
  await page.close();
  return { time, bytes: server.bytesBetween(origin, origin + time) / 1000 };
}

for (const locale of ['en-US', 'ko-KR']) {
  for (const link of LINKS) {
    test(`classroom class-links ${locale} (${link.id})`, async ({ browser }) => {
      const time = `${link.query} ${link.goal}`;
      const figures = { time, bytes: `transferred until ${time}` };
      await measureByTurns(`classroom-${link.id}`, locale, figures, (server) =>
        visit(browser, server, locale, link),
      );
    });
  }
}
