import { spawnSync } from 'node:child_process';
import { expect, test } from '@playwright/test';

test('the listed recordings replay equally', { tag: '@background' }, () => {
  test.slow();
  const { status, stdout, stderr } = spawnSync('npm run test:golden', {
    shell: true,
    cwd: new URL('..', import.meta.url),
    encoding: 'utf8',
  });
  process.stdout.write(stdout);
  expect(status, stderr).toBe(0);
});
