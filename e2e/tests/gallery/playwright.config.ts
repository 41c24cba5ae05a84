import { defineConfig } from '@playwright/test';
import tests from '../../playwright.config.ts';

export default defineConfig({
  testMatch: 'full.ts',
  outputDir: '../../../test-results/gallery-run',
  workers: 1,
  timeout: 3_600_000,
  reporter: 'list',
  use: { launchOptions: tests.use!.launchOptions! },
});
