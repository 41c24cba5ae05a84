// The first things that a visitor does at the plain URL, over a slow link: `npm run bench -- plain-url`.
import type { Browser, Page } from '@playwright/test';
import { test } from '@playwright/test';
import { markFirstCommand, markReady } from './shared.ts';
import type { SlowServer } from './slowLink.ts';
import { measureByTurns } from './slowRounds.ts';

const FIGURES = {
  map: 'the map appears',
  typed: 'the editor shows a key that was pressed as soon as it appeared',
  editor: 'the full editor has then replaced the plain field',
  terminal: 'the terminal, opened as soon as it appears, has answered kubectl get nodes',
  script: 'window.kubarium has answered kubectl get nodes',
};

/** Runs in the page before its scripts: marks what appears, and clicks Terminal if asked to. */
function markMoments(opensTerminal: boolean): void {
  const text = (selector: string): string => document.querySelector(selector)?.textContent ?? '';
  const tab = (): HTMLElement | null => document.querySelector('[data-id="tab/terminal"]');
  const pending = new Map(
    Object.entries({
      map: () => document.querySelector('[data-part]'),
      dock: tab,
      typed: () => text('.editor-text').includes('§'),
      editor: () => document.querySelector('.monaco-editor .view-line'),
      terminal: () => text('.xterm-rows').includes('Ready'),
    }),
  );
  new MutationObserver(() => {
    for (const [name, hasAppeared] of pending) {
      if (!hasAppeared()) continue;
      pending.delete(name);
      performance.mark(name);
      if (name === 'dock' && opensTerminal) tab()!.click();
    }
  }).observe(document, { childList: true, characterData: true, subtree: true });
}

/** Types into a field as soon as it exists. Playwright's own waits check too rarely. */
async function typeInto(page: Page, field: string, text: string): Promise<void> {
  const focus = (selector: string): boolean => {
    document.querySelector<HTMLElement>(selector)?.focus();
    return document.activeElement?.matches(selector) === true;
  };
  await page.waitForFunction(focus, field, { polling: 20, timeout: 60_000 });
  await page.keyboard.insertText(text);
}

/** Opens the plain URL without any cache. Returns the time of each mark up to `last`. */
async function visit(
  browser: Browser,
  url: string,
  locale: string,
  last: 'editor' | 'terminal' | 'done',
): Promise<Record<string, number>> {
  const page = await browser.newPage({ locale, storageState: { cookies: [], origins: [] } });
  await page.addInitScript(markReady);
  await page.addInitScript(markMoments, last === 'terminal');
  if (last === 'done') await page.addInitScript(markFirstCommand);
  await page.goto(url, { waitUntil: 'commit' });
  if (last === 'editor') await typeInto(page, '.editor-text textarea', '§');
  if (last === 'terminal') {
    await typeInto(page, '.terminal textarea', 'kubectl get nodes');
    await page.keyboard.press('Enter');
  }
  await page.waitForFunction((name) => performance.getEntriesByName(name).length > 0, last, {
    polling: 250,
    timeout: 60_000,
  });
  const marks = await page.evaluate(() =>
    performance.getEntriesByType('mark').map(({ name, startTime }) => [name, startTime] as const),
  );
  await page.close();
  return Object.fromEntries(marks);
}

async function measure(browser: Browser, { url }: SlowServer, locale: string) {
  const { typed = NaN, editor = NaN } = await visit(browser, url, locale, 'editor');
  const { terminal = NaN } = await visit(browser, url, locale, 'terminal');
  const { map = NaN, done: script = NaN } = await visit(browser, url, locale, 'done');
  return { map, typed, editor, terminal, script };
}

for (const locale of ['en-US', 'ko-KR']) {
  test(`plain-url ${locale}`, async ({ browser }) => {
    test.slow();
    await measureByTurns('plain-url', locale, FIGURES, (server) =>
      measure(browser, server, locale),
    );
  });
}
