import { expect, it } from 'vitest';
import type { TraceKind } from './Trace.ts';
import { Trace } from './Trace.ts';

const LARGE = 'x'.repeat(1 << 20);

function add(trace: Trace, kind: TraceKind, body: unknown): void {
  trace.add({ seq: 1, cause: 1, root: 1, from: 0, to: 1 }, 0, 0, {
    kind,
    verb: '',
    object: '',
    body,
  });
}

function sendLarge(trace: Trace): void {
  for (let i = 0; i < 200; i++) add(trace, 'request', LARGE);
}

const largeRows = (trace: Trace): number =>
  Array.from({ length: 1000 }, (_, n) => trace.body(n, false)).filter((body) => body === LARGE)
    .length;

it('[SI7] frees only the large bodies of old rows, and keeps the beginning of a packet', () => {
  const trace = new Trace();
  add(trace, 'response', { kind: 'Status' });
  add(trace, 'watch', { data: { text: LARGE } });
  add(trace, 'packet', { hops: [1], payload: { response: { status: 200, body: LARGE } } });
  sendLarge(trace);
  const response = { status: 200, body: `${LARGE.slice(0, 4096)}...` };
  expect([0, 1, 2, 202].map((n) => trace.body(n, false))).toEqual([
    { kind: 'Status' },
    undefined,
    { hops: [1], payload: { response } },
    LARGE,
  ]);
  expect(largeRows(trace)).toBeLessThanOrEqual(64);
});

it('[SI7] frees them again in a replay', () => {
  const trace = new Trace();
  const start = trace.marks();
  sendLarge(trace);
  sendLarge(trace);
  trace.rewind(start);
  sendLarge(trace);
  expect(largeRows(trace)).toBeLessThanOrEqual(64);
});
