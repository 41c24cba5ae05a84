import { floatText } from '../floatText.ts';
import { isMap } from './jsonValue.ts';

/** Formats a JSON value as Go's %v prints it: `map[a:1 b:[x y]]`. */
export function goValue(v: unknown): string {
  if (v === null || v === undefined) return '<nil>';
  if (Array.isArray(v)) return `[${v.map(goValue).join(' ')}]`;
  if (typeof v === 'number' && !Number.isInteger(v)) return floatText(v);
  if (!isMap(v)) return String(v as string | number | boolean);
  const keys = Object.keys(v).sort();
  return `map[${keys.map((k) => `${k}:${goValue(v[k])}`).join(' ')}]`;
}
