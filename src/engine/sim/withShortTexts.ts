/** The beginning that is kept of a long text. The page shows no more of a packet's data. */
const KEPT = 4096;

/** Returns plain data with its long texts cut, or the same value if it has none. */
export function withShortTexts(value: unknown): unknown {
  if (typeof value === 'string') {
    // A slice would keep the whole text in memory.
    return value.length > KEPT + 1 ? [...value.slice(0, KEPT), '…'].join('') : value;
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
