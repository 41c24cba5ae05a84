/** The part of a card's width that does not grow with its CPUs. */
const FIXED_W = 110;

/**
 * Returns the widths of cards that widen with their CPUs. Together they are no wider than cards of
 * the `even` width, which a card of unknown size (0) keeps.
 */
export function tankWidths(cpus: readonly number[], even: number, least: number): number[] {
  const known = cpus.filter((count) => count > 0);
  const mean = known.reduce((sum, count) => sum + count, 0) / known.length;
  const spread = mean - Math.min(...known);
  const perCpu = spread > 0 ? Math.min((even - FIXED_W) / mean, (even - least) / spread) : 0;
  return cpus.map((count) =>
    count > 0 ? even + Math.floor(perCpu * (count - mean) + 1e-6) : even,
  );
}
