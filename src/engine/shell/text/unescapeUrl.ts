import { fromBytes, toBytes } from '../../go/bytes.ts';

/** Replaces each `%XX` with its byte, even if the result is not UTF-8. */
export function unescapeUrl(text: string): string {
  return fromBytes(
    toBytes(text.replace(/%([\da-f]{2})/gi, (_, hex: string) => fromBytes([parseInt(hex, 16)]))),
  );
}
