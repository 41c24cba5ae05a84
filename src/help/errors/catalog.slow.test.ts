import { beforeAll, expect, it } from 'vitest';
import { bootDriver } from '../../clients/library/bootDriver.ts';
import { createShell } from '../../clients/library/createShell.ts';
import { askedError } from '../search/askedError.ts';
import { KNOWN_ERRORS, recognizeError } from './catalog.ts';
import MISTAKES from './mistakes.txt?raw';

const printed: { readonly id: string; readonly command: string; readonly stderr: string }[] = [];

const ignore = (): void => undefined;

beforeAll(async () => {
  const shell = createShell(bootDriver({ controlPlanes: 1, nodes: 1 }));
  for (const [, id = '', command = ''] of MISTAKES.matchAll(/^(\S+) \| (.*)/gm)) {
    let stderr = '';
    const err = (text: string): void => void (stderr += text);
    await shell.run(command, { out: ignore, err, clear: ignore }, new AbortController().signal);
    if (id !== '-') printed.push({ id, command, stderr });
  }
}, 120_000);

it.each([
  ['in the terminal', recognizeError],
  [
    'pasted into Search with other names',
    (text: string) => askedError(text.replace(/\b(web|app|nope|x)\b/g, 'my-shop-7')),
  ],
])('explains each real error %s', (_, find) => {
  const results = printed.map((each) => ({ ...each, found: find(each.stderr)?.id ?? 'none' }));
  expect(results.filter(({ id, found }) => id !== found)).toEqual([]);
});

it('has only messages that a command really prints', () => {
  const unprinted = KNOWN_ERRORS.filter(({ id, message }) =>
    printed
      .filter((each) => each.id === id)
      .map(({ stderr }) => stderr.replaceAll('\n', ' ').replaceAll('`', ''))
      .every((text) => message.split('…').some((piece) => !text.includes(piece))),
  );
  expect(unprinted.map(({ id }) => id)).toEqual([]);
});

it("keeps the help out of every command's output", () => {
  expect(
    printed.filter(({ stderr }) => KNOWN_ERRORS.some(({ en }) => stderr.includes(en))),
  ).toEqual([]);
});
