/** The beginning that is kept of a long text. The page shows no more of a packet's data. */
const KEPT = 4096;
const CUT = '...';

/** Returns plain data with its long texts cut, or the same value if it has none. */
export function withShortTexts(value: unknown): unknown {
  if (typeof value === 'string') {
    // `join` copies. A slice or a sum of texts would keep the whole one in memory.
    return value.length > KEPT + CUT.length ? [value.slice(0, KEPT), CUT].join('') : value;
  }
  if (typeof value !== 'object' || value === null) return value;
  let copy: object | undefined;
  for (const [key, field] of Object.entries(value)) {
    const short = withShortTexts(field);
    if (Object.is(short, field)) continue;
    copy ??= Array.isArray(value) ? [...(value as unknown[])] : { ...value };
    Object.assign(copy, { [key]: short });
  }
  return copy ?? value;
}
