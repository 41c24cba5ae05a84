/** An element of ASN.1 in DER. Its content has one byte in each character. */
export interface DerElement {
  readonly tag: number;
  readonly content: string;
}

/** Returns the elements that follow each other in an element; none when one of them is cut off. */
export function elementsOf(parent: Pick<DerElement, 'content'> | undefined): readonly DerElement[] {
  const bytes = parent?.content ?? '';
  const out: DerElement[] = [];
  for (let at = 0; at + 1 < bytes.length;) {
    const tag = bytes.charCodeAt(at);
    let length = bytes.charCodeAt(at + 1);
    at += 2;
    if (length > 127) {
      const digits = bytes.slice(at, (at += length - 128));
      length = Array.from(digits).reduce((n, c) => n * 256 + c.charCodeAt(0), 0);
    }
    if (at + length > bytes.length) return [];
    out.push({ tag, content: bytes.slice(at, (at += length)) });
  }
  return out;
}

/** Returns the elements of the first element in some bytes. */
export function derFields(content = ''): readonly DerElement[] {
  return elementsOf(elementsOf({ content })[0]);
}

/** Returns the bytes of an element's content. */
export function bytesOf(element: DerElement | undefined): readonly number[] {
  return Array.from(element?.content ?? '', (c) => c.charCodeAt(0));
}

/** Returns an element's content as hexadecimal digits. */
export function hexOf(element: DerElement | undefined): string {
  return bytesOf(element)
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');
}
