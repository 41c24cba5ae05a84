import ENGLISH from './shellHints.en.json';

/** Each English text as its words, with the name of a placeholder at every odd index. */
const PATTERNS = Object.entries(ENGLISH).map(
  ([key, text]) => [key as keyof typeof ENGLISH, text.split(/\{\{(\w+)\}\}/)] as const,
);

/** Returns the values of a pattern's placeholders in a line; undefined if the line is another one. */
function valuesIn(line: string, parts: readonly string[]): Record<string, string> | undefined {
  if (!line.startsWith(parts[0]!)) return undefined;
  const values: Record<string, string> = {};
  let at = parts[0]!.length;
  for (let i = 1; i < parts.length; i += 2) {
    const words = parts[i + 1]!;
    const end = i + 2 < parts.length ? line.indexOf(words, at) : line.length - words.length;
    if (end < at || !line.startsWith(words, end)) return undefined;
    values[parts[i]!] = line.slice(at, end);
    at = end + words.length;
  }
  return at === line.length ? values : undefined;
}

/** Returns which of the terminal's own texts a line is, and its values; undefined for any other line. */
export function findHint(line: string) {
  for (const [key, parts] of PATTERNS) {
    const values = valuesIn(line, parts);
    if (values) return { key, values };
  }
  return undefined;
}
