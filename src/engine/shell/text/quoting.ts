/** Returns a text in single quotes, as a shell reads it back. */
export function singleQuoted(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** Returns a text as one shell word, quoted only if necessary. */
export function shellWord(text: string): string {
  return /^[\w@%+=:,./\u0080-\uffff-]+$/.test(text) ? text : singleQuoted(text);
}
