type Edges = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>;

/** The distance to the edges of the map and to the node, px. */
const GAP = 8;
/** The tags of the kubelet and kube-proxy stick out above a node. */
const TAGS = 16;
/** The line from the editor meets the node this far from its right edge. */
const STEM_INSET = 20;

interface Surroundings {
  readonly window: { readonly width: number; readonly height: number };
  readonly map: Edges;
  readonly node: Edges | undefined;
}

/**
 * Places the editor at the top of the map, so that the workers and the Pending Pods stay visible.
 * If it would cover its node there, it moves up, or else below the node.
 */
export function placement(width: number, height: number, { window, map, node }: Surroundings) {
  const right = Math.min(map.right - GAP, window.width - GAP, (node?.left ?? Infinity) + width);
  const left = Math.max(GAP, right - width);
  const above = Math.min(Math.max(GAP, map.top), (node?.top ?? Infinity) - TAGS - height);
  const below = (node?.bottom ?? 0) + GAP;
  const goesBelow = above < 0 && below + height <= window.height;
  const top = goesBelow ? below : Math.max(0, above);
  const stemLeft = Math.min(width, (node?.right ?? 0) - left) - STEM_INSET;
  const stemHeight = node ? Math.max(0, node.top - top - height) : 0;
  return { left, top, stemLeft, stemHeight };
}
