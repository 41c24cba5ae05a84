import { parseScript } from '../../engine/shell/lang/parseScript.ts';

/** Returns whether a command continues in the next line: an open quote, loop or here-document. */
export function isOpen(input: string): boolean {
  try {
    return parseScript(`${input}\n`).incomplete;
  } catch {
    // Running the input reports the error.
    return false;
  }
}
