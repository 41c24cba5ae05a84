import type { LineCounter, YAMLMap, YAMLParseError } from 'yaml';
import { isMap, isScalar, visit } from 'yaml';
import { bindAliases, composeYaml } from '../../go/yaml/composeYaml.ts';
import { TOO_DEEP } from '../../go/depth.ts';
import { parseNatively } from '../../go/json/parseGoJson.ts';

/** The result of parsing YAML. */
export interface ParsedYaml {
  readonly value: unknown;
  /** `line 6: key "a" already set in map` */
  readonly duplicates: readonly string[];
  /** go-yaml's error message for invalid YAML. */
  readonly error: string | undefined;
}

/** go-yaml's messages, by the parser's error code. */
const WORDS: Readonly<Record<string, string>> = {
  BAD_INDENT: 'did not find expected key',
  MISSING_CHAR: 'did not find expected node content',
  UNEXPECTED_TOKEN: 'did not find expected node content',
  TAB_AS_INDENT: 'found character that cannot start any token',
  BAD_ALIAS: 'unknown anchor',
  MULTILINE_IMPLICIT_KEY: 'mapping values are not allowed in this context',
  BLOCK_AS_IMPLICIT_KEY: 'mapping values are not allowed in this context',
};

function wordsFor(e: YAMLParseError): string {
  if (e.message.startsWith('Flow')) return 'did not find expected node content';
  return WORDS[e.code] ?? 'could not find expected directive';
}

/** Reads the first document. Models: sigs.k8s.io/yaml, go.yaml.in/yaml/v2 */
export function parseYaml(text: string): ParsedYaml {
  // Clients send JSON for server-side apply.
  const json = text.startsWith('{"') ? parseNatively(text) : undefined;
  if (json !== undefined) return { value: json, duplicates: [], error: undefined };
  const { documents, lines, deepAt } = composeYaml(text);
  if (deepAt !== undefined) {
    const { line } = lines.linePos(deepAt);
    return { value: undefined, duplicates: [], error: `yaml: line ${line}: ${TOO_DEEP}` };
  }
  const doc = documents[0]!;
  const wrong = doc.errors[0];
  if (wrong) {
    const line = lines.linePos(wrong.pos[0]).line;
    const words = wordsFor(wrong);
    return { value: undefined, duplicates: [], error: `yaml: line ${line}: ${words}` };
  }
  const duplicates: string[] = [];
  visit(doc, { Map: (_, map) => collectDuplicates(map, lines, duplicates) });
  const mistake = bindAliases(doc, text);
  if (mistake !== undefined) {
    return { value: undefined, duplicates: [], error: `yaml: ${mistake}` };
  }
  return { value: doc.toJS({ maxAliasCount: -1 }), duplicates, error: undefined };
}

function collectDuplicates(map: YAMLMap, lines: LineCounter, out: string[]): void {
  const seen = new Set<unknown>();
  for (const { key } of map.items) {
    if (!isScalar(key) || isMap(key)) continue;
    if (seen.has(key.value)) {
      const line = lines.linePos(key.range?.[0] ?? 0).line;
      out.push(`line ${line}: key ${JSON.stringify(String(key.value))} already set in map`);
    }
    seen.add(key.value);
  }
}
