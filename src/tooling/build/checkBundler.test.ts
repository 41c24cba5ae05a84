import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

/** Runs the check with a system that fails to load any binary. */
function check(platform: string, message: string) {
  const system = `process.dlopen = () => {
    Object.defineProperty(process, 'platform', { value: '${platform}' });
    throw new Error('${message}');
  };`;
  const args = ['--import', `data:text/javascript,${encodeURIComponent(system)}`];
  return spawnSync(process.execPath, [...args, join(import.meta.dirname, 'checkBundler.mjs')], {
    encoding: 'utf8',
  });
}

it.each([
  ['win32', 'A policy has blocked this file.', /has blocked this file.\nSmart App Control/],
  ['linux', 'invalid ELF header', /binary.\ninvalid ELF header\n$/],
  ['win32', 'Cannot find module', /binary.\n.* is not installed for this system. Run "npm ci"/],
])('names the cause on %s of: %s', (platform, message, expected) => {
  const { status, stderr } = check(platform, message);
  expect([status, stderr]).toEqual([1, expect.stringMatching(expected)]);
  expect(stderr).not.toContain('package-lock.json');
});
