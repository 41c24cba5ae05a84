import { floatText } from '../../../../engine/go/floatText.ts';
import {
  Bytes,
  goTypeOf,
  integerOf,
  isDict,
  isNil,
  isTruth,
  TemplateLimit,
} from '../../../../engine/go/template/templateValues.ts';
import { naturalOrder } from '../../../../engine/go/yaml/goYaml.ts';
import { writeScalar } from '../../../../engine/go/yaml/yamlScalar.ts';

const isBlock = (v: unknown): boolean => (Array.isArray(v) || isDict(v)) && isTruth(v);

/** `indent` is that of the lines after the first. */
function node(v: unknown, indent: number): string {
  if (goTypeOf(v)?.kind || v instanceof Bytes)
    throw new TemplateLimit('toYamlPretty of a struct or of bytes');
  if (typeof v === 'string') return writeScalar(v, Math.max(indent, 2), 0, Infinity);
  if (typeof v === 'number') return floatText(v);
  if (isNil(v)) return 'null';
  const lineEnd = `\n${' '.repeat(indent)}`;
  if (Array.isArray(v)) return v.map((item) => `- ${node(item, indent + 2)}`).join(lineEnd) || '[]';
  if (!isDict(v)) return String(integerOf(v) ?? (v as boolean));
  const entry = (key: string): string =>
    `${writeScalar(key, 0, 0, 'key')}:${isBlock(v[key]) ? `${lineEnd}  ` : ' '}${node(v[key], indent + 2)}`;
  return Object.keys(v).sort(naturalOrder).map(entry).join(lineEnd) || '{}';
}

/** Returns YAML with indented lists and unfolded lines. Models: go.yaml.in/yaml/v3 */
export function prettyYaml(v: unknown): string {
  return node(v, 0);
}
