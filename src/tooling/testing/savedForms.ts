const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

/** Returns a text in UTF-8, UTF-16LE and UTF-16BE, with and without a mark, with LF and CRLF. */
export function savedForms(text: string): readonly Buffer[] {
  return [text, text.replaceAll('\n', '\r\n')]
    .flatMap((lines) => [lines, `\uFEFF${lines}`])
    .flatMap((form) => [Buffer.from(form), utf16(form), utf16(form).swap16()]);
}

/** Returns a text of ASCII and the syllable 한 in CP949, the code page of Korean Windows. */
export function cp949(text: string): Buffer {
  return Buffer.from(text.replaceAll('한', '\xc7\xd1'), 'latin1');
}
