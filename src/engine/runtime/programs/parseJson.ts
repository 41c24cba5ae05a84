/** Parses JSON from a file or a client; undefined when it is invalid. */
export function parseJson(source: string | undefined): unknown {
  try {
    return JSON.parse(source ?? '');
  } catch {
    return undefined;
  }
}

/** Parses a JSON list of strings; anything else is the empty list. */
export function parseStrings(source: string | undefined): readonly string[] {
  const list = parseJson(source);
  return Array.isArray(list) && list.every((item) => typeof item === 'string') ? list : [];
}
