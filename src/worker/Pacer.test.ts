import { describe, expect, it, vi } from 'vitest';
import { Actor } from '../engine/sim/Actor.ts';
import { Simulation } from '../engine/sim/Simulation.ts';
import { MS, SECOND } from '../engine/sim/time.ts';
import type { Pace } from '../protocol/Pace.ts';
import { Pacer } from './Pacer.ts';

/** `allowed` lets real time pass and returns how far the clock may then run. */
function paced(pace: Pace) {
  const sim = new Simulation(1);
  const pacer = new Pacer();
  pacer.pace = pace;
  let nowMs = 0;
  pacer.restart(nowMs, sim);
  const allowed = (ms: number, keepsUp: boolean): number => {
    const until = pacer.until((nowMs += ms), sim);
    const us = until - sim.now;
    if (keepsUp) sim.idleUntil(until);
    pacer.ran(until, sim);
    return us;
  };
  return { sim, pacer, allowed, restart: () => pacer.restart(nowMs, sim) };
}

describe.each([1, 10] as const)('the clock at pace x%i', (pace) => {
  it('follows real time, but not over a long gap', () => {
    const { allowed } = paced(pace);
    const steps = [20, 50, 60_000].map((ms) => allowed(ms, true));
    expect(steps).toEqual([20, 50, 100].map((ms) => ms * MS * pace));
  });

  it('catches up one real second at most', () => {
    const { allowed } = paced(pace);
    const behind = Array.from({ length: 50 }, () => allowed(100, false));
    expect(behind[4]).toBe(0.5 * SECOND * pace);
    expect(behind.at(-1)).toBe(SECOND * pace);
  });

  it('catches up nothing after a pause', () => {
    const { allowed, restart } = paced(pace);
    allowed(100, false);
    restart();
    expect(allowed(20, true)).toBe(20 * MS * pace);
  });
});

it('stops skipping at Story pace when a chain only reads, as an idle autoscaler does', () => {
  const { sim, pacer, allowed } = paced('story');
  const { id } = new (class extends Actor {})(sim, 'cp-1', 'kube-apiserver');
  vi.spyOn(sim, 'caused', 'get').mockReturnValue(1);
  const speedAfter = (seconds: number, verb: string): number => {
    sim.idleUntil(sim.now + seconds * SECOND);
    const entry = { seq: 1, cause: 1, root: 1, from: id, to: id };
    sim.trace.add(entry, sim.now, sim.now, { kind: 'request', verb, object: '' });
    pacer.look(0, sim);
    return allowed(1, true) / MS;
  };
  expect([speedAfter(300, 'GET'), speedAfter(45, 'GET'), speedAfter(15, 'PUT')]).toEqual([2, 1, 2]);
});

it('[WO72] at story pace the clock waits for the first packets of a load only', () => {
  const sim = new Simulation(1);
  const kernel = new (class extends Actor {})(sim, 'worker-1', 'kernel');
  const pacer = new Pacer();
  sim.trace.level = 'caused';
  sim.command();
  const waits = Array.from({ length: 100 }, () => {
    sim.note(kernel, { kind: 'packet', verb: 'SYN', object: '' });
    return pacer.look(0, sim);
  });
  expect(waits.lastIndexOf(true)).toBe(19);
});

it('[WO72] under a load the clock follows real time, and waits only for a step that the page holds', () => {
  const { sim, pacer, allowed } = paced('story');
  const kubelet = new (class extends Actor {})(sim, 'worker-1', 'kubelet');
  sim.trace.level = 'caused';
  sim.command();
  pacer.acknowledge(-1);
  pacer.load = 'steady';
  sim.note(kubelet, { kind: 'work', verb: 'Killed', object: '' });
  pacer.look(0, sim);
  const moves = Array.from({ length: 5 }, () => allowed(100, false) > 0);
  expect(moves).toEqual([true, true, true, true, false]);
  pacer.acknowledge(sim.trace.marks().caused);
  expect(allowed(1, true)).toBe(MS);
  pacer.load = 'countdown';
  expect(allowed(1, true)).toBe(10 * MS);
});
