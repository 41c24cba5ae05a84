import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

/** Returns the uncompressed content of a file in `e2e/recordings/released`. */
export function releasedSample(name: string): Buffer {
  const bytes = readFileSync(new URL(`../../../e2e/recordings/released/${name}`, import.meta.url));
  return name.endsWith('.gz') ? gunzipSync(bytes) : bytes;
}
