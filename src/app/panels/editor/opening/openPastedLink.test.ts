import { expect, it } from 'vitest';
import { isPastedAsLink } from './openPastedLink.ts';

const LINK = 'https://k8s.io/examples/a.yaml';

it.each([
  ['|', LINK, true],
  ['kind: Pod\n  |', LINK, true],
  ['kind: P|od', LINK, true],
  ['|host: a', LINK, true],
  ['|', 'https://docs.invalid/a.yaml', true],
  ['|', 'https://docs.invalid/', false],
  ['url: |', LINK, false],
  ['args: [wget, "|"]', LINK, false],
  ['- --from=|', LINK, false],
  ['# |\nkind: Pod', LINK, false],
])('in %j, the pasted %s is opened: %s', (text, address, expected) => {
  expect(isPastedAsLink(address, text.replace('|', ''), text.replace('|', address))).toBe(expected);
});
