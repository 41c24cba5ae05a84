const PREFIX = '#run=';

/**
 * Extracts the code from a text, which may have a byte order mark, wrapped lines or the whole link.
 * Ignores anything that programs append to a link.
 */
export function codeIn(text: string): string {
  const bare = text.replace(/[\s\uFEFF]/g, '');
  const at = bare.indexOf(PREFIX);
  const code = at < 0 ? bare : bare.slice(at + PREFIX.length);
  return /^\d+\.[\w-]+/.exec(code)?.[0] ?? code;
}

/** Returns the code in the page's address, or undefined. */
export function codeInAddress(hash: string): string | undefined {
  return hash.startsWith(PREFIX) ? codeIn(hash) : undefined;
}

/** Returns the address that opens a run. */
export function addressOf(page: string, code: string): string {
  return `${page}${PREFIX}${code}`;
}
