import { expect, it } from 'vitest';
import { explainMessage, KNOWN_ERRORS, recognizeError } from './catalog.ts';
import { manifestAdvice } from './manifestAdvice.ts';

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
  expect(explainMessage(message)?.id).toBe(reason);
});

it('gives each error its own ID and one short line in each language', () => {
  expect(new Set(KNOWN_ERRORS.map(({ id }) => id)).size).toBe(KNOWN_ERRORS.length);
  expect(KNOWN_ERRORS.filter(({ en, ko }) => en.length > 190 || !/[가-힣]/.test(ko))).toEqual([]);
});

it('takes "not found" for a missing object only if Kubernetes says it', () => {
  expect(recognizeError('my page is not found')).toBeUndefined();
  expect(recognizeError('services "shop" not found')?.id).toBe('missing');
});

it('names the field of a missing name', () => {
  const field = expect.stringContaining('`metadata.name`');
  expect(recognizeError('resource name may not be empty')).toMatchObject({ en: field, ko: field });
});

it("names the word at fault in the editor's advice", () => {
  const { en, ko } = manifestAdvice({ code: 'slip', params: { typed: '$&a', meant: 'data' } });
  expect(en).toContain('“$&a”');
  expect(ko).toContain('$&a를');
});
