/** The text of one document of a manifest. */
export interface DocumentText {
  readonly text: string;
  /** Line of the whole text where it begins, from 1. */
  readonly startLine: number;
  /** Text after `---` that is not a comment. */
  readonly badSeparator?: string;
}

/** Returns the length of the JSON object at `from`, blanks before it included; 0 without one. */
function jsonLength(text: string, from: number): number {
  let depth = 0;
  let quoted = false;
  for (let i = from; i < text.length; i++) {
    const c = text[i]!;
    if (quoted) {
      if (c === '\\') i++;
      else quoted = c !== '"';
    } else if (c === '{') depth++;
    else if (depth === 0 && c > ' ') return 0;
    else if (c === '"') quoted = true;
    else if (c === '}' && --depth === 0) return isJson(text.slice(from, i + 1)) ? i + 1 - from : 0;
  }
  return 0;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function splitYaml(text: string, firstLine: number): readonly DocumentText[] {
  const parts: DocumentText[] = [];
  let lines: string[] = [];
  const end = (nextLine: number): void => {
    const own = `${lines.join('\n')}\n`.replace(/^\uFEFF/, '');
    if (lines.length > 0) parts.push({ text: own, startLine: nextLine - lines.length });
    lines = [];
  };
  const all = text.replace(/\n$/, '').split('\n');
  for (const [i, line] of all.entries()) {
    if (!line.startsWith('---')) {
      lines.push(line);
      continue;
    }
    end(firstLine + i);
    const rest = line.slice(3).trim();
    if (rest !== '' && !rest.startsWith('#')) {
      parts.push({ text: '', startLine: firstLine + i, badSeparator: rest });
    }
  }
  end(firstLine + all.length);
  return parts;
}

/**
 * Splits a manifest into JSON objects that follow each other, then into YAML documents at `---`.
 * Models: apimachinery pkg/util/yaml YAMLOrJSONDecoder
 */
export function splitDocuments(manifest: string): readonly DocumentText[] {
  const text = manifest.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const parts: DocumentText[] = [];
  let at = 0;
  let startLine = 1;
  for (let length = jsonLength(text, at); length > 0; length = jsonLength(text, at)) {
    const own = text.slice(at, at + length);
    parts.push({ text: own, startLine });
    startLine += own.split('\n').length - 1;
    at += length;
  }
  return [...parts, ...splitYaml(text.slice(at), startLine)];
}
