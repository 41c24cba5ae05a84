/** A range, the command `substitute`, its delimiter and the rest. */
const SUBSTITUTE = /^((?:[\d\s:%.,$+-]|'.)*s(?:ubstitute)?)([^\w\s\\"|])(.*)$/;

const DELIMITERS = ['#', '@', '!', ';', '='];

/** Splits a text at the delimiters that no backslash precedes, and removes the backslash from the others. */
function fieldsOf(text: string, delimiter: string): readonly string[] {
  const fields = [''];
  for (const piece of text.match(/\\?./g) ?? []) {
    if (piece === delimiter) fields.push('');
    else fields.push(fields.pop()! + (piece === `\\${delimiter}` ? delimiter : piece));
  }
  return fields;
}

/** Writes `&` as the group 0, and a backslash only before what needs one, which a slash does. */
function safeReplacement(text: string): string {
  return text.replace(/\\.|[&/]/g, (piece) => {
    if (piece === '&') return '\\0';
    return /[/\\\dnrt]$/.test(piece) ? `\\${piece.at(-1)}` : piece.slice(1);
  });
}

/**
 * Rewrites a substitution into a form that the library runs as Vim does. It reads a slash in the
 * pattern only with another delimiter and a flag; `e` changes nothing. Other commands stay as they are.
 */
export function safeSubstitute(command: string): string {
  const [, head, delimiter = '', rest = ''] = SUBSTITUTE.exec(command) ?? [];
  const [pattern = '', given = '', flags] = fieldsOf(rest, delimiter);
  const replacement = safeReplacement(given);
  const free = DELIMITERS.find((d) => !(pattern + replacement).includes(d));
  if ((!pattern.includes('/') && replacement === given) || !free) return command;
  return [head, pattern.replaceAll('\\/', '/'), replacement, flags || 'e'].join(free);
}
