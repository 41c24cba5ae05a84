import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { UsersMark } from '../../../protocol/users.ts';
import { placeFlags } from './placeFlags.ts';

const row = (width: number, text = 12) => ({
  width,
  text,
  cause: undefined,
  xOf: (at: number) => at * width,
  textOf: ({ name }: UsersMark) => name,
});

const mark = (at: number, name: string, isOwn = false): UsersMark => ({
  at,
  name,
  isOwn,
  kind: 'fault',
});

it('never lets two poles or labels overlap, keeps labels on their poles, and loses no mark', () => {
  const one = fc.tuple(
    fc.double({ min: 0, max: 1, noNaN: true }),
    fc.string({ maxLength: 30 }),
    fc.boolean(),
  );
  const sizes = [fc.integer({ min: 200, max: 1200 }), fc.constantFrom(12, 20)] as const;
  fc.assert(
    fc.property(fc.array(one, { maxLength: 40 }), ...sizes, (all, width, text) => {
      const marks = all.map((fields) => mark(...fields)).sort((a, b) => a.at - b.at);
      const flags = placeFlags(marks, row(width, text));
      expect(flags.flatMap((flag) => flag.marks)).toHaveLength(marks.length);
      for (const [i, { x }] of flags.slice(1).entries())
        expect(x - flags[i]!.x).toBeGreaterThanOrEqual(text);
      const labels = flags
        .flatMap(({ x, label }) => (label ? { x, ...label } : []))
        .sort((a, b) => a.left - b.left);
      let end = 0;
      for (const { x, left, width: own } of labels) {
        expect([left >= end, left <= x, x <= left + own, left + own <= width]).not.toContain(false);
        end = left + own;
      }
    }),
  );
});

it('merges close marks, and gives the user’s own their words first', () => {
  const texts = (width: number) =>
    placeFlags(
      [mark(0.1, 'power off', true), mark(0.2, 'NotReady'), mark(0.2, 'endpoints changed')],
      row(width),
    ).map(({ label }) => label?.text);
  expect(texts(900)).toEqual(['power off', 'NotReady, endpoints changed']);
  expect(texts(200)).toEqual(['power off', undefined]);
  expect(texts(100)).toEqual(['power off']);
});

it('names the newest of the user’s actions that share a pole', () => {
  const marks = ['power on', 'zone-c on', 'DNS broken'].map((name) => mark(0.5, name, true));
  expect(placeFlags(marks, row(900))[0]?.label?.text).toBe('zone-c on, DNS broken');
});
