import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestProjectInlineConfiguration, ViteUserConfig } from 'vitest/config';
import { mergeConfig } from 'vitest/config';
import { filesBelow } from './filesBelow.ts';

const PAGE = join(import.meta.dirname, '../../app');

/** A mock of a package or of a text file, which the runner would not undo for the next file. */
const MOCKS_OUTSIDE_PAGE = /[mM]ock\('(\w|.*\?raw)/;

/**
 * Returns Vitest's projects. The mode `quick` has all but the slow files, and `long` only those.
 * Each extends `base()`, because with `extends` Vitest would bundle and load the configuration again.
 */
export function unitTestProjects(
  mode: string,
  base: () => ViteUserConfig,
): TestProjectInlineConfiguration[] {
  const isolated = filesBelow(PAGE)
    .filter((file) => file.endsWith('.test.ts'))
    .filter((file) => MOCKS_OUTSIDE_PAGE.test(readFileSync(join(PAGE, file), 'utf8')))
    .map((file) => `src/app/${file}`);
  const leftOut = { quick: ['**/*.slow.test.ts'], long: ['**/!(*.slow).test.ts'] }[mode] ?? [];
  const common: ViteUserConfig = {
    // React's development build takes a stack trace for each element.
    oxc: { jsx: { development: false } },
    test: { exclude: leftOut, env: { NODE_ENV: 'production' } },
  };
  const projects: TestProjectInlineConfiguration[] = [
    { test: { name: 'isolated', include: isolated } },
    {
      test: {
        name: 'shared',
        include: ['src/**/*.test.ts'],
        exclude: isolated,
        // The engine is read and optimized once instead of once per file.
        isolate: false,
        runner: 'src/tooling/testing/FreshPageRunner.ts',
        setupFiles: ['src/tooling/testing/leavesNothingRunning.ts'],
        // The runner cannot reload a package that Node has loaded.
        server: { deps: { inline: [/i18next/] } },
      },
    },
    {
      test: {
        name: 'components',
        include: mode === 'quick' ? [] : ['src/**/*.test.tsx'],
        // `openPage` gives each test a new window and new stores.
        isolate: false,
        setupFiles: ['src/tooling/testing/page/setUpPage.ts'],
        expect: { poll: { timeout: 60_000, interval: 20 } },
        server: { deps: { inline: [/i18next/] } },
      },
    },
  ];
  return projects.map((project) => mergeConfig(mergeConfig(base(), common), project));
}
