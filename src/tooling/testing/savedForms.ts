const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

/** Returns a text in UTF-8 without a mark, and in UTF-8, UTF-16LE and UTF-16BE with one: first with LF, then with CRLF. */
export function savedForms(text: string): readonly Buffer[] {
  return [text, text.replaceAll('\n', '\r\n')].flatMap((lines) => {
    const marked = `\uFEFF${lines}`;
    return [Buffer.from(lines), Buffer.from(marked), utf16(marked), utf16(marked).swap16()];
  });
}

/** Returns a text of ASCII and the syllable 한 in CP949, the code page of Korean Windows. */
export function cp949(text: string): Buffer {
  return Buffer.from(text.replaceAll('한', '\xc7\xd1'), 'latin1');
}
