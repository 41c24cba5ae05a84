import type { ReactNode } from 'react';
import type { Size } from '../../../base/kit/geometry.ts';
import { Scaled } from '../../../base/kit/Scaled.tsx';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { useRollouts } from '../rollout/rolloutStore.ts';
import type { Placed } from './layout/places.ts';

/** The room around the things for sockets, fences and the marks of a request. */
const MARGIN = { x: 24, y: 14 };
/** The room above a workload for the bar of its rollout. */
const BAR_HEIGHT = 30;
const SCALE_MAX = 2.4;

/** Returns the start and the length of a range that holds some positions. */
function spanOf(positions: readonly number[], margin: number, least: number) {
  const [first, last] = [Math.min(...positions), Math.max(...positions)];
  const length = Math.max(least, last - first + 2 * margin);
  return [(first + last - length) / 2, length] as const;
}

interface Props {
  readonly frames: readonly Placed[];
  readonly size: Size;
  readonly panel: Size;
  readonly children: ReactNode;
}

/** Shows a drawing on a slide. If `default` is its only Namespace, the frame is left out and the content fills the panel. */
export function StillView({ frames, size, panel, children }: Props) {
  const hasCallouts = useProblems((all) => all.length > 0);
  const above = useRollouts((s) => (s.all.length > 0 ? BAR_HEIGHT : 0));
  const only =
    frames.length === 1 && frames[0]!.sheet.ns.name === 'default' ? frames[0] : undefined;
  const boxes =
    only?.sheet.things.filter((thing) => thing.shape !== 'namespace').map((thing) => thing.box) ??
    [];
  if (!only || boxes.length === 0 || hasCallouts)
    return (
      <Scaled size={size} box={panel}>
        {children}
      </Scaled>
    );
  const points = only.sheet.wires.flatMap((wire) => wire.points);
  const xs = [...boxes.flatMap(({ x, w }) => [x, x + w]), ...points.map(([x]) => x)];
  const ys = [...boxes.flatMap(({ y, h }) => [y - above, y + h]), ...points.map(([, y]) => y)];
  const [left, width] = spanOf(xs, MARGIN.x, panel.width / SCALE_MAX);
  const [top, height] = spanOf(ys, MARGIN.y, panel.height / SCALE_MAX);
  return (
    <Scaled size={{ width, height }} box={panel}>
      <div className="dg-frameless" style={{ translate: `${-left}px ${-top - only.top}px` }}>
        {children}
      </div>
    </Scaled>
  );
}
