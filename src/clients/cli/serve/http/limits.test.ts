import type { IncomingMessage } from 'node:http';
import { PassThrough } from 'node:stream';
import { beforeEach, expect, it, vi } from 'vitest';
import type { StreamStep } from '../../../../engine/operations/KubectlActor.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { BodyReader } from './BodyReader.ts';
import { STALLED_MS } from './respond.ts';
import { serveWatch } from './serveWatch.ts';

beforeEach(() => {
  vi.useFakeTimers();
  return () => vi.useRealTimers();
});

it('refuses the oldest incomplete bodies beyond 64 MB, and the others at their timeout', () => {
  const reader = new BodyReader();
  const chunk = Buffer.alloc(3_000_000);
  const codes: number[] = [];
  for (let i = 0; i < 24; i++) {
    const request = Object.assign(new PassThrough(), { headers: {} }) as unknown as IncomingMessage;
    reader.read(request, 1000, (result) => (codes[i] = 'code' in result ? result.code : 200));
    request.emit('data', chunk);
  }
  expect(codes).toEqual([429, 429]);
  vi.advanceTimersByTime(1000);
  expect(codes.slice(2)).toEqual(Array.from({ length: 22 }, () => 504));
});

it('reads all chunks of a body that has already arrived', () => {
  const request = Object.assign(new PassThrough(), { headers: {}, complete: true });
  request.write('{"a":');
  request.end('1}');
  const done = vi.fn<(body: unknown) => void>();
  new BodyReader().read(request as unknown as IncomingMessage, 1000, done);
  expect(done).toHaveBeenCalledExactlyOnceWith(Buffer.from('{"a":1}'));
});

it('disconnects a watcher that stays behind, and cancels its watch', async () => {
  const cancel = vi.fn<() => void>();
  const open: LiveCluster['open'] = (_, onStep) => {
    onStep({ response: { code: 200, watch: true } } as StreamStep);
    for (let i = 0; i < 3; i++)
      onStep({ reply: { event: { type: 'ADDED', object: {} } } } as StreamStep);
    return cancel;
  };
  const body = new PassThrough({ highWaterMark: 1 });
  const stream = { body, accept: () => undefined, refuse: () => undefined };
  serveWatch({ open } as LiveCluster, { method: 'GET', path: '/api/v1/watch/pods' }, stream);
  await vi.advanceTimersByTimeAsync(STALLED_MS - 1);
  expect(body.destroyed).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  expect(cancel).toHaveBeenCalledOnce();
});
