import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { sweep } from '../../../src/tooling/testing/sweep.ts';
import { PRESET_HASH, presetHashInNode } from '../fixtures/presetHash.ts';
import { StaticHost } from '../fixtures/StaticHost.ts';
import { BY_HAND } from './byHand.ts';
import { startChromium } from './chromium.ts';
import { startFirefox } from './firefox.ts';
import { walkMainUses, WINDOWS } from './mainUses.ts';
import { ALL_WORK, findWork, LARGE_FILE, saveWork } from './savedWork.ts';
import type { Tab, WindowSize } from './Tab.ts';
import { Visitor, watchedFile } from './Visitor.ts';
import { hasScreen, openInWebKit, startWebKit } from './webkit.ts';

const FIREFOX = [
  '/usr/bin/firefox-esr',
  '/usr/bin/firefox',
  '/Applications/Firefox.app/Contents/MacOS/firefox',
].find((program) => existsSync(program));
const WEBKIT = '/usr/bin/WebKitWebDriver';
const HAS_WEBKIT = existsSync(WEBKIT) && hasScreen();

interface Engine {
  readonly name: string;
  readonly isInstalled: boolean;
  readonly start: (size: WindowSize) => Promise<Tab>;
}

const ENGINES: readonly Engine[] = [
  { name: 'Chromium', isInstalled: true, start: startChromium },
  { name: 'Firefox', isInstalled: !!FIREFOX, start: (size) => startFirefox(FIREFOX!, size) },
  {
    name: 'WebKit',
    isInstalled: HAS_WEBKIT,
    start: (size) => startWebKit(WEBKIT, size),
  },
];

async function useTerminal(visitor: Visitor): Promise<void> {
  await visitor.open('lang=en&details=0&paused=1&panel=terminal');
  await visitor.click('.terminal input[type=checkbox]');
  await visitor.click('.terminal textarea:not(.xterm *)');
  await visitor.type('kubectl get no\n');
  await visitor.sees('.terminal', /worker-1\s+Ready/);
  expect(await visitor.tab.evaluate(PRESET_HASH)).toBe(await presetHashInNode());
}

test.describe.configure({ timeout: 480_000 });

for (const { name, isInstalled, start } of ENGINES) {
  for (const [shape, size] of Object.entries(WINDOWS)) {
    const isWide = shape === 'wide';
    const tag = isWide ? [] : '@release';
    test(`the three main uses in ${name}, in a ${shape} window`, { tag }, async () => {
      test.skip(!isInstalled, `${name} is not installed`);
      const checkWidth = async (visitor: Visitor): Promise<void> => {
        // WebKit's toolbar sets a minimum for the width of its window.
        const width = await visitor.call(() => innerWidth);
        expect(width >= 600).toBe(isWide);
        process.stdout.write(`${name} ${visitor.tab.version}, ${width} px wide\n`);
      };
      await walkMainUses(await start(size), {
        isWholeLecture: sweep(true, false),
        moreUses: { ...(isWide && { ...BY_HAND, useTerminal }), checkWidth },
      });
    });
  }
}

/** Runs in the page: keeps the worker writing to its database. */
async function keepSaving(name: string): Promise<void> {
  await window.kubarium.kubectl(`create configmap ${name}`);
  await window.kubarium.keep();
  void (async () => {
    for (;;) {
      await window.kubarium.advance('1s');
      await window.kubarium.keep();
    }
  })();
}

test('a page that is left while it saves does not block the next one in WebKit', async () => {
  test.skip(!HAS_WEBKIT, 'WebKit is not installed');
  const tab = await startWebKit(WEBKIT, WINDOWS.wide);
  const host = new StaticHost();
  host.read = watchedFile;
  try {
    const visitor = new Visitor(tab, await host.start());
    for (let left = 0; left < sweep(12, 3); left++) {
      // WebKit reloads the same URL without freezing the page.
      await visitor.open(`lang=en&paused=1&details=${left % 2}`);
      if (left > 0) await visitor.sees('[data-id="note/keep"]', /was restored/);
      await visitor.call(keepSaving, `page-${left}`);
    }
    const list = async () => (await window.kubarium.kubectl('get configmaps')).stdout;
    expect((await visitor.call(list)).match(/^page-/gm)).toHaveLength(sweep(12, 3));
  } finally {
    await tab.close();
    host.stop();
  }
});

test('work survives a restart of WebKit with a profile on disk', async () => {
  test.skip(!HAS_WEBKIT, 'WebKit is not installed');
  const profile = mkdtempSync(join(tmpdir(), 'kubarium-webkit-'));
  const host = new StaticHost();
  host.headers = { 'Cache-Control': 'no-store' };
  const site = await host.start();
  /** There is no driver, so the page calls the function itself, and reports the result in a URL. */
  const callInNewBrowser = async (inPage: (text: string) => Promise<unknown>): Promise<unknown> => {
    const script = `addEventListener('load', () => (${String(inPage)})(${JSON.stringify(LARGE_FILE)})
      .catch(String).then((result) => fetch('result/' + encodeURIComponent(JSON.stringify(result ?? null)))));`;
    const result = new Promise((resolve) => {
      host.read = (name) => {
        const [folder, json] = name.split('/');
        if (folder === 'result') resolve(JSON.parse(decodeURIComponent(json!)));
        return name === 'watch.js' ? String(watchedFile(name)) + script : watchedFile(name);
      };
    });
    return result.finally(await openInWebKit(`${site}?lang=en&pace=1`, profile, WINDOWS.wide));
  };
  try {
    expect(await callInNewBrowser(saveWork)).toBeNull();
    expect(await callInNewBrowser(findWork)).toEqual(ALL_WORK);
  } finally {
    host.stop();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
});
