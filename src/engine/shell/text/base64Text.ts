import { base64Decode } from '../../go/base64.ts';
import { fromBytes } from '../../go/bytes.ts';

/** Returns a value of a Secret as the text that a container gets. */
export function base64Text(value: string): string {
  return fromBytes(Uint8Array.from(base64Decode(value), (c) => c.charCodeAt(0)));
}
