import type { Document, LineCounter } from 'yaml';
import { isMap, isNode, isScalar } from 'yaml';
import { TOO_DEEP } from '../depth.ts';
import { bindAliases, composeYaml } from './composeYaml.ts';
import { goOnlyError, goYamlError } from './goYamlError.ts';

/** The first document of a file. */
export interface YamlFile {
  readonly value: unknown;
  /** Returns the line of a key or an item, counted from 1. */
  readonly lineOf: (path: readonly (string | number)[]) => number | undefined;
}

/** A syntax error, as Go's reader reports it. */
export interface YamlFailure {
  readonly error: string;
  readonly line?: number;
}

function lineIn(doc: Document, lines: LineCounter, path: readonly (string | number)[]) {
  const parent: unknown = doc.getIn(path.slice(0, -1), true);
  const node: unknown = isMap(parent)
    ? parent.items.findLast(({ key }) => isScalar(key) && key.value === path.at(-1))?.key
    : doc.getIn(path, true);
  return isNode(node) && node.range ? lines.linePos(node.range[0]).line : undefined;
}

/** Reads a program's configuration file. Models: sigs.k8s.io/yaml YAMLToJSON */
export function parseGoYaml(text: string): YamlFile | YamlFailure {
  const { documents, lines, deepAt } = composeYaml(text);
  const [doc] = documents;
  if (!doc || deepAt !== undefined) return { error: `yaml: ${TOO_DEEP}` };
  const [first] = doc.errors;
  const mistake = first ? goYamlError(first, lines, text) : goOnlyError(lines, text);
  if (mistake) return { error: mistake.message, line: mistake.line };
  const aliasMistake = bindAliases(doc, text);
  if (aliasMistake !== undefined) return { error: `yaml: ${aliasMistake}` };
  return { value: doc.toJS({ maxAliasCount: -1 }), lineOf: (path) => lineIn(doc, lines, path) };
}
