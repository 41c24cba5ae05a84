import { checkCount } from '../../engine/shell/limits.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import type { Invocation } from '../../kubectl/cli/Command.ts';
import type { FlagTable } from '../../kubectl/cli/flags.ts';
import { decodeFile } from '../../kubectl/manifest/decodeManifest.ts';
import { readManifest } from '../../kubectl/manifest/readManifest.ts';
import type { Json } from '../../kubectl/print/read.ts';

/** The flags that set values. */
export const VALUE_FLAGS: FlagTable = {
  values: { type: 'list', short: 'f' },
  set: { type: 'array' },
  'set-string': { type: 'array' },
};

/** Parses a YAML map. */
export function parseValues(text: string, source: string): Json {
  const [doc] = readManifest(decodeFile(source, text));
  const value = doc?.value ?? {};
  if (isMap(value) && !doc?.mistake) return value;
  throw new Error(`failed to parse ${source}: ${doc?.mistake?.message ?? 'it is not a map'}`);
}

/** Merges maps deeply; `over` wins. With `dropsNull`, its nulls remove keys. */
export function mergeValues(base: Json, over: Json, dropsNull = false): Json {
  const merged = new Map(Object.entries(base));
  for (const [key, value] of Object.entries(over)) {
    const old = merged.get(key);
    if (value === null && dropsNull) merged.delete(key);
    else merged.set(key, isMap(old) && isMap(value) ? mergeValues(old, value, dropsNull) : value);
  }
  return Object.fromEntries(merged);
}

const unescaped = (text: string): string => text.replace(/\\(.)/g, '$1');

function typedValue(text: string, isString: boolean): unknown {
  if (/^\{.*\}$/.test(text))
    return text
      .slice(1, -1)
      .split(',')
      .map((item) => typedValue(item, isString));
  return !isString && /^(?:true|false|null|0|-?[1-9]\d{0,14})$/.test(text)
    ? JSON.parse(text)
    : unescaped(text);
}

function withValue(at: unknown, [step, ...rest]: readonly string[], value: unknown): unknown {
  if (step === undefined) return value;
  if (!step.startsWith('[')) {
    const [map, key] = [isMap(at) ? at : {}, unescaped(step)];
    return { ...map, [key]: withValue(map[key], rest, value) };
  }
  const [items, index] = [
    Array.isArray(at) ? [...(at as unknown[])] : [],
    Number(step.slice(1, -1)),
  ];
  checkCount(index);
  items[index] = withValue(items[index], rest, value);
  return Array.from(items, (item) => item ?? null);
}

/** Returns the values of `-f`, `--set` and `--set-string`. Models: helm pkg/strvals */
export function givenValues({ flags, env }: Invocation): Json {
  let values: Json = {};
  for (const path of flags.list('values')) {
    const text = path === '-' ? env.stdin : env.readFile?.(path);
    if (text === undefined) throw new Error(`open ${path}: no such file or directory`);
    values = mergeValues(values, parseValues(text, path));
  }
  for (const flag of ['set', 'set-string']) {
    for (const pair of flags
      .list(flag)
      .flatMap((s) => s.match(/(?:\\.|=\{[^}]*\}|[^,])+/g) ?? [])) {
      const [key = '', text] = pair.split(/=(.*)/s);
      if (text === undefined || !/^[^.[]/.test(key))
        throw new Error(`failed parsing --${flag} data: key "${key}" has no value`);
      const steps = key.match(/\[\d+\]|(?:\\.|[^.[])+/g)!;
      values = withValue(values, steps, typedValue(text, flag !== 'set')) as Json;
    }
  }
  return values;
}
