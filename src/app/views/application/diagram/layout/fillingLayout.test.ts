import { expect, it } from 'vitest';
import { diagramFaults, drawAll } from '../../../../../testing/diagramFaults.ts';
import { shop, workload } from '../../../../../testing/shopApplication.ts';
import { boundsOf, type Size } from '../../../../base/kit/geometry.ts';
import { contentOf, fillingLayout } from './fillingLayout.ts';
import { stack } from './places.ts';

it.each([
  { width: 1184, height: 452, count: 1, least: 1.4 },
  { width: 710, height: 452, count: 2, least: 1 },
  { width: 366, height: 514, count: 5, least: 0.7 },
])(
  'draws $count workloads in $width px at a scale of $least or more',
  ({ count, least, ...panel }) => {
    const facts = shop(
      ['web', 'api', 'db', 'cart', 'mail'].slice(0, count).map((name) => workload(name)),
      [],
    );
    const stacked = panel.width < panel.height;
    const draw = (room: Size) => stack(drawAll(facts, { ...room, stacked, isSlide: true }));
    const [frame] = fillingLayout(
      { frames: draw(panel), room: panel },
      { panel, hasCallouts: false },
      draw,
    ).frames;
    const { w, h } = boundsOf(contentOf(frame!, false, 0));
    expect(Math.min(panel.width / w, panel.height / h)).toBeGreaterThanOrEqual(least);
    expect(diagramFaults(frame!.sheet)).toEqual([]);
  },
);
