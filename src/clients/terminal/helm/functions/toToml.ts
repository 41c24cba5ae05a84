import { floatText } from '../../../../engine/go/floatText.ts';
import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import {
  integerOf,
  isDict,
  isNil,
  sortedKeys,
  TemplateLimit,
  typeName,
} from '../../../../engine/go/template/templateValues.ts';

const keyText = (key: string): string => (/^[\w-]+$/.test(key) ? key : JSON.stringify(key));
const isTables = (v: unknown): v is Dict[] => Array.isArray(v) && v.length > 0 && v.every(isDict);

/** Returns the keys that have a value: first those of plain values, then those of tables. */
function keysOf(table: Dict): readonly [plain: string[], tables: string[]] {
  const keys = sortedKeys(table).filter((key) => !isNil(table[key]));
  const isTable = (key: string): boolean => isDict(table[key]) || isTables(table[key]);
  return [keys.filter((key) => !isTable(key)), keys.filter(isTable)];
}

function inline(v: unknown): string {
  if (typeof v === 'string') return JSON.stringify(v);
  if (typeof v === 'number') return floatText(v).replace(/^-?\d+$/, '$&.0');
  if (typeof v === 'boolean' || integerOf(v) !== undefined)
    return String(integerOf(v) ?? (v as boolean));
  if (Array.isArray(v)) return `[${v.map(inline).join(', ')}]`;
  if (!isDict(v)) throw new TemplateLimit(`toToml of ${typeName(v)}`);
  return `{${keysOf(v)
    .flat()
    .map((key) => `${keyText(key)} = ${inline(v[key])}`)
    .join(', ')}}`;
}

function tableText(table: Dict, path: readonly string[]): string {
  const indent = '  '.repeat(path.length);
  const [plain, tables] = keysOf(table);
  let out = plain.map((key) => `${indent}${keyText(key)} = ${inline(table[key])}\n`).join('');
  for (const key of tables) {
    const [v, own] = [table[key], [...path, keyText(key)]];
    const head = isTables(v) ? `[[${own.join('.')}]]` : `[${own.join('.')}]`;
    for (const item of isTables(v) ? v : [v as Dict]) {
      const isApart = path.length === 0 ? out !== '' : isTables(v);
      out += `${isApart ? '\n' : ''}${indent}${head}\n${tableText(item, own)}`;
    }
  }
  return out;
}

/** Returns a map as TOML. Models: github.com/BurntSushi/toml */
export function toToml(v: unknown): string {
  if (Array.isArray(v)) throw new TemplateLimit('toToml of a list');
  return isDict(v) ? tableText(v, []) : inline(v);
}
