import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

/** By text, so that the development server sees an edit. */
const parsed = new Map<string, unknown>();

/** Reads a YAML file. Several plugins need the whole course, so they share the result and must not change it. */
export function readYaml(path: string): unknown {
  const text = readFileSync(path, 'utf8');
  if (!parsed.has(text)) parsed.set(text, parse(text));
  return parsed.get(text);
}
