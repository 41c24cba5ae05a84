import { expect, it, vi } from 'vitest';
import type { PodRow } from '../../../../protocol/rows.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import { TilePlan } from './TilePlan.ts';

const pods = vi.hoisted(() => new Map<string, readonly object[]>());
vi.mock('../usePods.ts', () => ({ tilesOn: (node: string) => pods.get(node) }));

const pod = (state: PodRow['class']) => ({ class: state, status: '' });

/** A control-plane node and a worker in sight, and a worker to the right of the screen. */
function plan() {
  const places = new Map([
    ['cp', { x: 0, y: 0, w: 100, h: 100, controlPlane: true }],
    ['near', { x: 100, y: 0, w: 100, h: 100 }],
    ['far', { x: 900, y: 0, w: 100, h: 100 }],
  ]);
  for (const name of places.keys()) pods.set(name, [pod('good'), pod('progress')]);
  const tiles = new TilePlan({ places } as unknown as Layout);
  return { tiles, sheet: tiles.all({ x: 10, y: 0, zoom: 1 }, 2, 800, 600) };
}

it('places the marks of visible workers in device pixels', () => {
  expect(plan().sheet).toMatchObject({
    edge: 44,
    size: 32,
    stamps: [
      { x: 236, y: 58, mark: 'ready' },
      { x: 280, y: 58, mark: 'creating' },
    ],
  });
});

it('draws only marks that changed, and clears the place of a removed Pod', () => {
  const { tiles } = plan();
  pods.set('near', [pod('good'), pod('failed')]);
  expect(tiles.machine('near')).toEqual([{ x: 280, y: 58, mark: 'error' }]);
  expect(tiles.machine('near')).toEqual([]);
  pods.set('near', [pod('good')]);
  expect(tiles.machine('near')).toEqual([{ x: 280, y: 58, mark: undefined }]);
});
