import { expect, it } from 'vitest';
import { EventQueue } from './EventQueue.ts';
import { Prng } from './Prng.ts';
import type { SimEvent } from './SimEvent.ts';
import { NOTHING } from './SimEvent.ts';
import { MS } from './time.ts';

it('[SI8] returns entries by time and sequence, near or far, also after a load or a cancellation', () => {
  const prng = new Prng(1);
  const queue = new EventQueue();
  const pending: SimEvent[] = [];
  let now = 0;
  for (let i = 1; i <= 3000; i++) {
    // A retransmitted message keeps its earlier sequence.
    const e = { ...NOTHING, at: now + prng.int(8) * 50 * MS, seq: prng.chance(1, 5) ? -i : i };
    queue.push(e);
    pending.push(e);
    pending.sort((x, y) => x.at - y.at || x.seq - y.seq);
    if (prng.chance(1, 4)) {
      const at = prng.int(pending.length);
      const isFar = pending[at]!.at > now + 100 * MS;
      expect(queue.cancel(pending[at]!, now)).toBe(isFar);
      if (isFar) pending.splice(at, 1);
    }
    if (i % 11 === 0) expect(queue.sorted().map((x) => x.seq)).toEqual(pending.map((x) => x.seq));
    if (i % 700 === 0) queue.load(queue.save());
    while (pending.length > 0 && prng.chance(i < 1500 ? 2 : 3, 5)) {
      now = queue.peekAt();
      expect(queue.pop(now - 1)).toBeUndefined();
      expect(queue.pop(now)).toBe(pending.shift());
    }
  }
  expect(queue.sorted()).toEqual(pending);
});
