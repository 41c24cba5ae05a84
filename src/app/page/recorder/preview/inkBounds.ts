/** Returns the part of an image that differs from its first pixel, or undefined if none does. */
export function inkBounds(pixels: Uint32Array, width: number) {
  let [left, right, top, bottom] = [width, -1, -1, -1];
  for (let i = 0; i < pixels.length; i++) {
    if (pixels[i] === pixels[0]) continue;
    left = Math.min(left, i % width);
    right = Math.max(right, i % width);
    bottom = Math.floor(i / width);
    if (top < 0) top = bottom;
  }
  return top < 0
    ? undefined
    : { x: left, y: top, width: right - left + 1, height: bottom - top + 1 };
}
