/** Returns a text in UTF-8. */
export function encodeUtf8(text: string): Uint8Array {
  const out: number[] = [];
  for (const c of text) {
    const p = c.codePointAt(0)!;
    if (p < 0x80) out.push(p);
    else if (p < 0x800) out.push(0xc0 | (p >> 6), 0x80 | (p & 63));
    else if (p < 0x1_0000) out.push(0xe0 | (p >> 12), 0x80 | ((p >> 6) & 63), 0x80 | (p & 63));
    else {
      out.push(0xf0 | (p >> 18), 0x80 | ((p >> 12) & 63));
      out.push(0x80 | ((p >> 6) & 63), 0x80 | (p & 63));
    }
  }
  return Uint8Array.from(out);
}

/** Formats bytes in hexadecimal. */
export function hexText(bytes: Uint8Array, before = ''): string {
  return Array.from(bytes, (b) => before + b.toString(16).padStart(2, '0')).join('');
}

/** Decodes UTF-8; returns undefined for invalid bytes. */
export function decodeUtf8(bytes: Uint8Array): string | undefined {
  try {
    return decodeURIComponent(hexText(bytes, '%'));
  } catch {
    return undefined;
  }
}
