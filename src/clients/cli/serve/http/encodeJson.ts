/** Encodings of objects that were listed, each with a leading comma. The engine's objects are immutable. */
const encoded = new WeakMap<object, Buffer>();

/** The items of the last list and their encoding: clients that poll get the same ones again. */
let last: { readonly items: readonly object[]; readonly bytes: Buffer } | undefined;

const ESCAPED = /[<>&\u2028\u2029]/g;

/** Prints JSON with Go's escapes. Clients compare some embedded documents byte by byte. */
export function goJson(value: unknown): string {
  const json = JSON.stringify(value);
  if (json.search(ESCAPED) < 0) return json;
  return json.replace(ESCAPED, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

function encodeItem(item: object): Buffer {
  let bytes = encoded.get(item);
  if (!bytes) encoded.set(item, (bytes = Buffer.from(`,${goJson(item)}`)));
  return bytes;
}

/** Returns the parts of a list's JSON. */
export function encodeList({
  items,
  ...rest
}: {
  readonly items: readonly object[];
}): readonly Buffer[] {
  if (last?.items.length !== items.length || last.items.some((item, i) => item !== items[i])) {
    last = { items, bytes: Buffer.concat(items.map(encodeItem)).subarray(1) };
  }
  return [Buffer.from(`${goJson(rest).slice(0, -1)},"items":[`), last.bytes, Buffer.from(']}\n')];
}
