import type { AppNamespace } from '../../../../../protocol/application.ts';
import { clamp, type Size } from '../../../../base/kit/geometry.ts';
import { COLUMNS_MAX } from './frames.ts';
import { FRAME_GAP } from './places.ts';

/** The scale at which names have 12 px and other text 11, and that at which names have 16 px. */
export const LEGIBLE = { page: 0.93, presented: 1.24 };

/** The width that a drawing wants for one column, for three, and for several rows of them. */
export const WIDTHS = { one: 520, three: 720, rows: 800 };
/** The height that a Service with its card wants, and what other parts add. */
const HEIGHTS = { card: 340, entrance: 90, shelf: 100, calls: 50, rows: 260 };

/** The limits of a drawing's scale. `usual` is that of the type around it. */
export interface Scales {
  readonly least: number;
  readonly usual: number;
  readonly most: number;
}

function heightWanted({ workloads, entrances, gatewayApi, shelf }: AppNamespace): number {
  return (
    HEIGHTS.card +
    ((entrances[0] ?? gatewayApi) ? HEIGHTS.entrance : 0) +
    (shelf[0] ? HEIGHTS.shelf : 0) +
    (workloads.length > 1 ? HEIGHTS.calls : 0) +
    (workloads.length > COLUMNS_MAX ? HEIGHTS.rows : 0)
  );
}

/** Returns the scale at which some Namespaces are drawn in detail. It depends on their objects, and not on their Pods. */
export function scaleFor(
  namespaces: readonly AppNamespace[],
  panel: Size,
  { least, usual, most }: Scales,
  wantedWidth?: number,
): number {
  if (panel.height === Infinity) return 1;
  const count = Math.max(
    ...namespaces.map(({ workloads, services, gatewayApi }) =>
      gatewayApi ? COLUMNS_MAX : Math.max(workloads.length, services.length),
    ),
  );
  const width = wantedWidth ?? WIDTHS[count <= 1 ? 'one' : count <= COLUMNS_MAX ? 'three' : 'rows'];
  const height = namespaces.reduce((sum, ns) => sum + heightWanted(ns), 0);
  // One row of cards becomes flat before its text becomes small.
  const isOneRow = namespaces.length === 1 && count <= COLUMNS_MAX;
  const upright = Math.max(isOneRow ? usual : least, panel.height / height);
  return clamp(Math.min(panel.width / width, upright), least, most);
}

/** Returns the box of each of so many frames in a panel. */
export function boxOfFrames(panel: Size, scale: number, count: number): Size {
  const height = panel.height / scale / Math.max(1, count) - (count > 1 ? FRAME_GAP : 0);
  return { width: Math.floor(panel.width / scale), height: Math.floor(height) };
}
