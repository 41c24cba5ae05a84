import type { Document } from 'yaml';
import { bindAliases, composeYaml } from '../../go/yaml/composeYaml.ts';
import { TOO_DEEP } from '../../go/depth.ts';
import { goOnlyError, goYamlError } from '../../go/yaml/goYamlError.ts';
import { notJson } from './notJson.ts';
import type { DocumentText } from './splitDocuments.ts';
import { splitDocuments } from './splitDocuments.ts';

/** A document of a manifest: its object, or why there is none. */
export interface ManifestDocument {
  /** 1-based line of the whole text where the document's text begins. */
  readonly startLine: number;
  /** Line of its first content. */
  readonly line: number;
  /** Decoded value; undefined when `mistake` is set. */
  readonly value?: unknown;
  /** The syntax tree, for positions. Lines in it count from the document's start. */
  readonly tree?: Document;
  readonly text: string;
  readonly mistake?: {
    /** 1-based line in the whole text. */
    readonly line: number;
    readonly column: number;
    /** kubectl's message, after `error parsing STDIN: `. */
    readonly message: string;
  };
}

/** Models: go.yaml.in/yaml/v2 readerc.go */
// oxlint-disable-next-line no-control-regex -- finds control characters
const CONTROL = /[\0-\x08\x0b\x0c\x0e-\x1f]/;

/**
 * Reads a manifest of many documents, YAML or JSON. Documents without content are left out; a
 * mistake in one does not hide the others (kubectl itself stops at the first: see `applyObjects`).
 * Models: apimachinery pkg/util/yaml YAMLOrJSONDecoder
 */
export function readManifest(text: string): readonly ManifestDocument[] {
  return splitDocuments(text).flatMap((part) => readDocument(part) ?? []);
}

function readDocument(part: DocumentText): ManifestDocument | undefined {
  const { text, startLine, badSeparator: separator } = part;
  if (separator !== undefined) {
    const message = `invalid Yaml document separator: ${separator}`;
    return { startLine, line: startLine, text, mistake: { line: startLine, column: 1, message } };
  }
  if (text.trim() === '') return undefined;
  const { documents, lines, deepAt } = composeYaml(text);
  const mistaken = (at: { line: number; col: number }, why: string): ManifestDocument => {
    const line = startLine + at.line - 1;
    const message = `error converting YAML to JSON: ${why}`;
    return { startLine, line, text, mistake: { line, column: at.col, message } };
  };
  const control = text.search(CONTROL);
  if (control >= 0) {
    return mistaken(lines.linePos(control), 'yaml: control characters are not allowed');
  }
  if (deepAt !== undefined) {
    const at = lines.linePos(deepAt);
    return mistaken(at, `yaml: line ${at.line}: ${TOO_DEEP}`);
  }
  const tree = documents[0]!;
  const error = tree.errors[0];
  const m = error ? goYamlError(error, lines, text) : goOnlyError(lines, text);
  if (m) return mistaken({ line: m.line, col: m.column }, m.message);
  const line = lineOf(text, tree.contents?.range?.[0] ?? 0);
  const wrong = bindAliases(tree, text);
  if (wrong !== undefined) return mistaken({ line, col: 1 }, `yaml: ${wrong}`);
  const odd = notJson(tree);
  if (odd) return mistaken(lines.linePos(odd.offset), odd.message);
  const value = tree.toJS({ maxAliasCount: -1 }) as unknown;
  if (value === null || value === undefined) return undefined;
  return { startLine, line: startLine + line - 1, value, tree, text };
}

/** 1-based line of an offset. */
export function lineOf(text: string, offset: number): number {
  let line = 1;
  for (let i = text.indexOf('\n'); i >= 0 && i < offset; i = text.indexOf('\n', i + 1)) line++;
  return line;
}
