import { beforeEach, describe, expect, it } from 'vitest';
import type { TraceRowView } from '../../../protocol/rows.ts';
import { packetMs, traffic } from './traffic.ts';

function row(kind: TraceRowView['kind'], from: string, to: string, us = 500): TraceRowView {
  const what = { verb: 'SYN', object: '', num: 0, note: '' };
  return { n: 1, id: 1, at: 0, until: us, cause: 0, root: 0, kind, from, to, ...what };
}

const packet = row('packet', 'worker-1/kernel', 'worker-2/kernel');
const write = row('request', 'client/kubectl', 'cp-1/kube-apiserver');

beforeEach(() => {
  traffic.thaw();
  traffic.clear();
});

describe('what travels on the map', () => {
  it('shows the latency of a packet by its speed', () => {
    const speeds = [50, 500, 5_000, 50_000].map(packetMs);
    expect(speeds).toEqual([...speeds].sort((a, b) => a - b));
    expect(new Set(speeds).size).toBe(4);
    expect(packetMs(600e6)).toBe(packetMs(6_000e6));
  });

  it('shows each packet also at a fast pace, other messages as the brightness of their line', () => {
    traffic.receive([packet, write], 100);
    expect(traffic.flights.map((f) => f.message)).toEqual([packet]);
    expect([...traffic.flow.keys()]).toEqual(['client/kubectl>cp-1/kube-apiserver']);
  });

  it('draws no more than 40 marks on a line', () => {
    traffic.receive(Array(60).fill(packet), 1);
    traffic.receive([packet, row('packet', 'worker-2/kernel', 'worker-1/kernel')], 1);
    expect(traffic.flights).toHaveLength(41);
  });

  it('keeps its position while the clock is paused', () => {
    traffic.freeze();
    const at = traffic.now();
    expect(traffic.now()).toBe(at);
    expect(traffic.frozen).toBe(true);
  });

  it('keeps what was under way at a pause, even when earlier rows arrive', () => {
    traffic.receive([packet], 1);
    traffic.freeze();
    traffic.receive([write], 1, false);
    expect(traffic.flights.map((f) => f.message)).toEqual([packet]);
  });

  it('shows only what is under way when standing time was moved on', () => {
    traffic.freeze();
    const arrived = row('request', 'client/kubectl', 'cp-1/kube-apiserver', 10);
    const later = { ...write, at: 50, until: 90 };
    traffic.receive([arrived, later], 1);
    expect(traffic.flights.map((f) => f.message)).toEqual([later]);
  });
});
