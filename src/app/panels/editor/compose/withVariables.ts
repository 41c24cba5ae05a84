/** A name, with all that comes before its value. */
const ASSIGNMENT = /^\s*(?:export\s+)?([^\s=:]+)\s*[=:] *["']?/;

/** Returns an env file with a line for each name, and the place where the first value belongs. */
export function withVariables(
  text: string,
  names: readonly string[],
): { readonly text: string; readonly line: number; readonly column: number } {
  const lines = text.trim() === '' ? [] : text.trimEnd().split(/\r?\n/);
  const assigned = lines.map((line) => ASSIGNMENT.exec(line)?.[1]);
  for (const name of names.filter((wanted) => !assigned.includes(wanted))) {
    lines.push(`${name}=`);
    assigned.push(name);
  }
  const index = assigned.lastIndexOf(names[0]);
  const line = lines[index]!;
  return {
    text: lines.join(text.includes('\r\n') ? '\r\n' : '\n'),
    line: index + 1,
    column: (ASSIGNMENT.exec(line)?.[0] ?? line).length + 1,
  };
}
