import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { goJson } from '../../go/json/goJson.ts';

/** Returns the name suffix of a generated ConfigMap or Secret. Models: kubectl pkg/util/hash */
export function contentHash(content: object): string {
  return bytesToHex(sha256(utf8ToBytes(goJson(content))))
    .slice(0, 10)
    .replace(/[013ae]/g, (c) => 'ghkmt'['013ae'.indexOf(c)]!);
}
