import { parseScript } from '../../engine/shell/lang/parseScript.ts';

/** The last input that ended within a here-document. A long one is not parsed again for each line. */
let known: { readonly text: string; readonly delimiter: string } | undefined;

/** Returns whether a command continues in the next line: an open quote, loop or here-document. */
export function isOpen(input: string): boolean {
  if (known && input.startsWith(known.text) && !input.includes(known.delimiter, known.text.length))
    return true;
  try {
    const text = `${input}\n`;
    const { incomplete, delimiter } = parseScript(text);
    known = incomplete && delimiter ? { text, delimiter } : undefined;
    return incomplete;
  } catch {
    // Running the input reports the error.
    return false;
  }
}
