import { expect, it } from 'vitest';
import { runLine } from './runLine.ts';
import type { Shell } from './Shell.ts';

it.each([
  ['y\n'.repeat(1e6), 11],
  ['y'.repeat(1e7), 26],
])('ends a command that prints without end (%#)', async (piece, count) => {
  const run: Shell['run'] = async (_, io, signal) => {
    while (!signal.aborted) io.out(piece);
    return 130;
  };
  const { stdout, stderr, exitCode } = await runLine('logs a', { run });
  expect([stdout.length / piece.length, exitCode]).toEqual([count, 141]);
  expect(stderr).toMatch(/^kubarium: interrupted after 10 million lines/);
});
