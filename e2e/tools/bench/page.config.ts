import { defineConfig } from '@playwright/test';
import tests from '../../playwright.config.ts';

const own = { ...[tests.webServer!].flat()[0]!, cwd: '../../..', name: 'this build' };
const folder = process.env['KUBARIUM_BUILD'];
const port = Number(new URL(own.url!).port) + 1;
const other = {
  command: `node dist/node/kubarium.js --port ${port}`,
  url: `http://127.0.0.1:${port}/`,
  name: 'other build',
};

/** Servers of this build and of the one in $KUBARIUM_BUILD, which some figures measure by turns. */
export const BUILDS = [{ ...own, url: own.url! }, ...(folder ? [{ ...other, cwd: folder }] : [])];

/** Measures the page with the browser of the tests. */
export default defineConfig({
  ...tests,
  testDir: '.',
  projects: [{ name: 'page' }],
  testMatch:
    /(page|answers|classroom|classLinks|course|draft|editor|experiments|lasting|lecture|load|next|openApplication|plainUrl|policies|race|rest|scenes|slides|stream|thumbnail|timeFrame|timeReturn|users|view)\.ts$/,
  outputDir: '../../../test-results/bench',
  workers: 1,
  reporter: 'line',
  timeout: 300_000,
  use: { ...tests.use, baseURL: process.env['KUBARIUM_TURN'] === 'other' ? other.url : own.url! },
  webServer: BUILDS,
});
