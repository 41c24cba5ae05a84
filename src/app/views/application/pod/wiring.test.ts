import { expect, it } from 'vitest';
import type { InsideVolume } from '../../../../protocol/podInside.ts';
import { wire } from './wiring.ts';

const containers = (...names: string[]) => names.map((name) => ({ name, probes: [] }));

function volume(name: string, outlivesPod: boolean, ...users: string[]): InsideVolume {
  const mounts = users.map((container) => ({ container, path: `/${name}` }));
  const rest = { kind: '', source: name, object: '', missing: false, detail: '', node: '' };
  return { name, outlivesPod, mounts, files: { first: [], count: 0 }, ...rest };
}

const SHARED = [
  volume('logs', false, 'side', 'main'),
  volume('conf', false, 'init', 'main'),
  volume('data', true, 'main'),
  volume('login', true, 'init'),
];

it.each([
  ['no volume', ['main'], []],
  ['a volume that nothing mounts', ['main'], [volume('a', false)]],
  ['one inside and one outside', ['main'], [volume('a', true, 'main'), volume('b', false, 'main')]],
  ['shared volumes', ['init', 'side', 'main'], SHARED],
])('wires %s: each tether ends at its volume and crosses no other', (_, names, volumes) => {
  const { tethers, boxes, width, innerRows } = wire(containers(...names), volumes, 970)!;
  const holds = (box: { x: number; w: number }, x: number) => x > box.x && x < box.x + box.w;
  for (const { x, volume: name } of tethers) {
    const own = boxes.get(name)!;
    expect([...boxes.values()].filter((b) => b.row <= own.row && holds(b, x))).toEqual([own]);
  }
  for (const { name, outlivesPod } of volumes) {
    const { x, w, row } = boxes.get(name)!;
    expect([x >= 0 && x + w <= width, row >= innerRows]).toEqual([true, outlivesPod]);
  }
});

it('leaves a Pod to the lists when its containers do not fit in one row', () => {
  expect(wire(containers('a', 'b', 'c', 'd', 'e', 'f'), [], 1100)).toBeUndefined();
  expect(wire(containers('a'), [], 366)).toBeUndefined();
});
