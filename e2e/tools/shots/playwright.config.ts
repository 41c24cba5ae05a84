import { defineConfig } from '@playwright/test';
import tests from '../../playwright.config.ts';

/** The pictures are taken by the tests' own browser and server; none of them can fail a build. */
export default defineConfig({
  ...tests,
  projects: [{ name: 'shots' }],
  outputDir: '../../../test-results/shots-run',
  webServer: { ...[tests.webServer!].flat()[0]!, cwd: '../../..' },
  testMatch: ['shots.ts', 'movies.ts', 'manualPictures.ts', 'thumbnails.ts'],
  workers: 1,
  reporter: 'line',
});
