/** Returns the size that belongs to a value, from one size for each anchor. */
type Grade = (...sizes: readonly number[]) => number;

/**
 * Interpolates sizes in whole pixels by the position of `value` among rising `anchors`. Beyond the
 * first and the last anchor, sizes stay as they are.
 */
export function graded(value: number, anchors: readonly number[]): Grade {
  const above = anchors.findIndex((anchor) => anchor > value);
  const i = above < 0 ? anchors.length - 1 : Math.max(above, 1);
  const share = (value - anchors[i - 1]!) / (anchors[i]! - anchors[i - 1]!);
  const t = Math.min(Math.max(share, 0), 1);
  return (...sizes) => Math.round(sizes[i - 1]! + (sizes[i]! - sizes[i - 1]!) * t);
}
