import { defineConfig } from '@playwright/test';
import { DOWNLOAD_HOST } from '../src/clients/download/addresses.ts';
import { sweep } from '../src/tooling/testing/sweep.ts';
import { findBrowser } from './tests/fixtures/browser.ts';

const browser = await findBrowser();
const port = Number(process.env['KUBARIUM_PORT'] ?? 4199);
const address = `http://127.0.0.1:${port}/`;

/** `npm test` runs the walks and `test:long` the rest; each keeps its results. */
const part = process.argv.includes('--project=walks') ? 'walks' : 'e2e';

/** Selected by file, because loading all the others takes as long as running these. */
const WALKS = ['everyday.spec.ts', 'size.spec.ts'];

const LEFT_OUT = sweep([], [/@release/]);

/** Long files, which would leave one core idle if they ran last. */
const BACKGROUND = /@background|\b(package|gallery)\.spec/;

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.ts',
  build: { external: ['**/dist/node/**'] },
  outputDir: '../test-results/e2e',
  // The background begins first, because it has the longest tests.
  workers: 2,
  projects: [
    { name: 'walks', testMatch: WALKS },
    { name: 'background', testIgnore: WALKS, grep: BACKGROUND, grepInvert: LEFT_OUT, workers: 1 },
    { name: 'page', testIgnore: WALKS, grepInvert: [BACKGROUND, ...LEFT_OUT] },
  ],
  fullyParallel: false,
  retries: 0,
  // Generous for slow machines; every wait ends as soon as its condition holds.
  timeout: 240_000,
  expect: { timeout: 30_000 },
  reporter: [
    [part === 'walks' ? 'dot' : 'list'],
    ['json', { outputFile: `../test-results/${part}.json` }],
  ],
  use: {
    baseURL: address,
    locale: 'en-US',
    // Captions do not wait for a reader; tests of the reading pace clear this.
    storageState: {
      cookies: [],
      origins: [
        {
          origin: address,
          localStorage: [{ name: 'kubarium.reading', value: '{"speed":"none"}' }],
        },
      ],
    },
    viewport: { width: 1440, height: 900 },
    launchOptions: {
      executablePath: browser.executablePath,
      // A test answers the requests for this host itself.
      args: [...browser.args, `--host-resolver-rules=MAP ${DOWNLOAD_HOST} ~NOTFOUND`],
      env: browser.env,
    },
  },
  webServer: {
    command: `node dist/node/kubarium.js --port ${port}`,
    cwd: '..',
    // Otherwise the server opens the page in the developer's own browser.
    env: { CI: '1' },
    url: address,
    reuseExistingServer: false,
  },
});
