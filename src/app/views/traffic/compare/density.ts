/** Width of the kernel on the logarithmic axis. */
const WIDTH = 0.11;

/** Points at equal distances on a logarithmic axis. */
export function logGrid(from: number, to: number, n: number): readonly number[] {
  const step = Math.log(to / from) / (n - 1);
  return Array.from({ length: n }, (_, i) => from * Math.exp(i * step));
}

/**
 * Returns the density of a distribution given by quantiles at equal distances, on a logarithmic
 * axis; 1 where it is highest, null where there is next to nothing.
 */
export function densityOf(
  quantiles: readonly number[],
  at: readonly number[],
): readonly (number | null)[] {
  const logs = quantiles.map(Math.log);
  const raw = at.map((x) => {
    const lx = Math.log(x);
    return logs.reduce((sum, l) => sum + Math.exp(-(((lx - l) / WIDTH) ** 2) / 2), 0);
  });
  const top = Math.max(...raw);
  return raw.map((y) => (y / top < 0.004 ? null : y / top));
}
