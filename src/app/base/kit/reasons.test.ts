import { expect, it } from 'vitest';
import { explanationKey } from './reasons.ts';

const RUNC = 'OCI runtime create failed: runc create failed: unable to start container process: ';
const INIT = `${RUNC}error during container init: `;

it.each([
  [`${RUNC}container init was OOM-killed (memory limit too low?)`, 'lowMemory'],
  [`${INIT}exec: "/etc": is a directory`, 'command'],
  [`${INIT}exec: "serve": executable file not found in $PATH`, 'command'],
  [`${INIT}error mounting "/v" to rootfs at "/etc/a.conf": not a directory`, 'mountClash'],
  [`${INIT}mkdir /a/b: read-only file system`, 'notStarted'],
  ['unable to get OCI runtime for sandbox "a": no runtime for "runsc" is configured', 'notStarted'],
  ['failed to generate apparmor spec opts: apparmor profile not found mine', 'notStarted'],
])('names the cause of a refused start: %s', (message, reason) => {
  expect(explanationKey(message)).toBe(reason);
});
