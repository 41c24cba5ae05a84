import { floatText } from '../../../../engine/go/floatText.ts';
import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { writeScalar } from '../../../../engine/go/yaml/yamlScalar.ts';
import { BuildError } from '../BuildError.ts';
import { plainScalar } from './plainScalar.ts';
import type { Style, Tree } from './Tree.ts';
import { KEY_NOT_STRING, Mapping, Scalar } from './Tree.ts';

/** Texts that Go's writer puts in double quotes, whatever their style. */
const NEEDS_ESCAPES = / \n| $|[^\t\n\x20-\x7e\xa0-\ud7ff\ue000-\ufffd]/;

/**
 * Returns a block text after kustomize has written and read it again. Its writer decides by the
 * first line whether to double the line ends of a folded text, and so some lines come or go.
 */
function rewritten(text: string, style: Style): string {
  if (!text.includes('\n') || NEEDS_ESCAPES.test(text)) return text;
  if (text.startsWith('\t'))
    throw new BuildError('yaml: found a tab character where an indentation space is expected');
  if (style !== 'folded') return text;
  const isDoubled = /^\n*[^ \t\n]/.test(text);
  return text.replace(/^([^ \t\n].*)(\n+)(?=(.?))/gm, (all, line: string, ends: string, next) => {
    const isFolded = /[^ \t]/.test(next as string);
    if (isDoubled) return isFolded || (next === '' && ends === '\n') ? all : `${all}\n`;
    return isFolded ? line + (ends.slice(1) || ' ') : all;
  });
}

function scalarValue({ text, tag, style }: Scalar): unknown {
  if (tag === 'str' || (!tag && style !== 'plain')) return rewritten(text, style);
  const [found, value] = plainScalar(text);
  if (tag === undefined || tag === found) return style === 'plain' ? value : text;
  if (tag === 'float' && found === 'int') return Number(value);
  throw new BuildError(`yaml: cannot decode !!${found} \`${text}\` as a !!${tag}`);
}

/** Returns the JSON value of a tree. Numbers may be keys only at the top. */
export function toJson(node: Tree, isTop = true): unknown {
  if (node instanceof Scalar) return scalarValue(node);
  if (Array.isArray(node)) return node.map((item) => toJson(item, false));
  for (const [key, fault] of node.faults ?? [])
    if (node.has(key) && !(isTop && fault === KEY_NOT_STRING)) throw new BuildError(fault);
  return Object.fromEntries([...node].map(([key, value]) => [key, toJson(value, false)]));
}

/** Returns the tree that results from writing a value in a format and reading it again. */
export function fromJson(value: unknown, format: 'json' | 'yaml'): Tree {
  if (Array.isArray(value)) return value.map((item: unknown) => fromJson(item, format));
  if (isMap(value))
    return new Mapping(Object.entries(value).map(([k, v]) => [k, fromJson(v, format)]));
  if (typeof value === 'string') {
    const isPlain = format === 'yaml' && writeScalar(value, 0, 0, 'key') === value;
    return new Scalar(value, 'str', isPlain ? 'plain' : 'quoted');
  }
  const isNumber = typeof value === 'number' || typeof value === 'bigint';
  const text =
    isNumber && format === 'yaml'
      ? floatText(Number(value))
      : String((value ?? null) as number | boolean | null);
  return new Scalar(text, plainScalar(text)[0]);
}
