import { isUtf8 } from '../../go/bytes.ts';
import { base64Encode } from '../../go/base64.ts';

type Entries = Readonly<Record<string, string>>;

/** Returns the fields of a ConfigMap for the contents of files: what is not UTF-8 is `binaryData`. */
export function configMapData(contents: Entries): { data?: Entries; binaryData?: Entries } {
  const texts = Object.entries(contents).filter(([, content]) => isUtf8(content));
  const others = Object.entries(contents)
    .filter(([, content]) => !isUtf8(content))
    .map(([key, content]) => [key, base64Encode(content)] as const);
  return {
    ...(texts.length > 0 && { data: Object.fromEntries(texts) }),
    ...(others.length > 0 && { binaryData: Object.fromEntries(others) }),
  };
}
