/** Returns a text without its colours and cursor movements. */
export function withoutEscapes(text: string): string {
  // oxlint-disable-next-line no-control-regex -- they begin with a control character
  return text.replace(/\x1b\[[\d;?]*[A-Za-z]/g, '');
}
