import { floatText } from '../../../../engine/go/floatText.ts';
import { goJson } from '../../../../engine/go/json/goJson.ts';
import { parseGoJson } from '../../../../engine/go/json/parseGoJson.ts';
import type { Dict, Functions } from '../../../../engine/go/template/templateValues.ts';
import {
  Bytes,
  goTypeOf,
  integerOf,
  isNil,
  mapValues,
  sortedKeys,
  takes,
  typed,
} from '../../../../engine/go/template/templateValues.ts';
import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import { readYaml, unmarshalError, YAML_TO_STRUCT } from '../readYaml.ts';
import { base64Encode } from '../../../../engine/go/base64.ts';
import { prettyYaml } from './prettyYaml.ts';
import { toToml } from './toToml.ts';

/** Returns what stands for a value in JSON; its parts are not converted. */
function jsonForm(v: unknown): unknown {
  const type = goTypeOf(v);
  if (isNil(v) || type?.isNil) return null;
  if (typeof v === 'number' && !Number.isFinite(v))
    throw new Error(`json: unsupported value: ${floatText(v)}`);
  if (typeof v === 'string') return v.replace(/[\udc80-\udcff]/gu, '\ufffd');
  return v instanceof Bytes ? base64Encode(v.text) : (type?.json ?? integerOf(v) ?? v);
}

function plainData(given: unknown): unknown {
  const v = jsonForm(given);
  if (typeof v !== 'object' || v === null) return v;
  return Array.isArray(v) ? v.map(plainData) : mapValues(v, plainData);
}

/** `indent` begins the lines of the value; without it the text has one line. */
function jsonText(given: unknown, escapesHtml: boolean, indent?: string): string {
  const v = jsonForm(given);
  if (typeof given === 'string')
    return goJson(given, escapesHtml).replace(/(?<!\\)((?:\\\\)*)\\udc[89a-f]./g, '$1\\ufffd');
  if (Object.is(v, -0)) return '-0';
  if (typeof v !== 'object' || v === null) return goJson(v, escapesHtml);
  const inner = indent === undefined ? undefined : `${indent}  `;
  const part = (x: unknown): string => jsonText(x, escapesHtml, inner);
  const keys = goTypeOf(given)?.kind ? Object.keys(v) : sortedKeys(v as Dict);
  const parts = Array.isArray(v)
    ? v.map(part)
    : keys.map((key) => `${part(key)}:${inner ? ' ' : ''}${part((v as Dict)[key])}`);
  const isFlat = inner === undefined || parts.length === 0;
  const body = isFlat ? parts.join(',') : `\n${inner}${parts.join(`,\n${inner}`)}\n${indent}`;
  return Array.isArray(v) ? `[${body}]` : `{${body}}`;
}

/** Returns a value as YAML without the last line end. */
export function toYaml(v: unknown): string {
  const data = plainData(v);
  if (/[\x7f-\x84\x86-\x9f]/.test(goJson(data)))
    throw new Error('yaml: control characters are not allowed');
  return goYaml(data, { plainMergeKey: true }).replace(/\n$/, '');
}

/** Declares a function that returns '' where it fails, and its twin that reports the error. */
function writers(name: string, write: (v: unknown) => string): Functions {
  const orEmpty = (v: unknown): string => {
    try {
      return write(v);
    } catch (error) {
      if (/^(?:json|yaml): /.test((error as Error).message)) return '';
      throw error;
    }
  };
  return { [`to${name}`]: takes('tree', orEmpty), [`mustTo${name}`]: takes('tree', write) };
}

const fromJson = (text: string): unknown => parseGoJson(text).value;

/** Declares a function that returns the error in place of a map or a list that it cannot read. */
const reader = (read: (text: string) => unknown, empty: Dict | unknown[]) =>
  takes('string', (text: string) => {
    const name = Array.isArray(empty) ? '[]interface {}' : 'map[string]interface {}';
    const failed = (message: string) => (Array.isArray(empty) ? [message] : { Error: message });
    try {
      const v = read(text);
      if (v === null) return typed(structuredClone(empty), { name, isNil: read === fromJson });
      if (typeof v === 'object' && Array.isArray(v) === Array.isArray(empty)) return v;
      return failed((read === fromJson ? '' : YAML_TO_STRUCT) + unmarshalError(v, 'value', name));
    } catch (error) {
      return failed((error as Error).message);
    }
  });

/**
 * Returns the functions that write YAML. Go takes U+2028 and U+2029 for line ends and indents after
 * them; the YAML reader here does not, so they stay as they are.
 */
export function yamlWriters(warn: (text: string) => void): Functions {
  const warning =
    (write: (v: unknown) => string) =>
    (v: unknown): string => {
      const text = write(v);
      if (/[\u2028\u2029]/.test(text))
        warn(
          'Warning: not modelled: how toYaml quotes and indents U+2028 and U+2029; the value is the same',
        );
      return text;
    };
  return { ...writers('Yaml', warning(toYaml)), toYamlPretty: takes('tree', warning(prettyYaml)) };
}

/** The other functions for YAML, JSON and TOML. Models: helm pkg/engine funcs.go */
export const DOCUMENT_FUNCTIONS: Functions = {
  ...writers('Json', (v) => jsonText(v, true)),
  ...writers('PrettyJson', (v) => jsonText(v, true, '')),
  toRawJson: takes('tree', (v: unknown) => jsonText(v, false)),
  toToml: takes('tree', toToml),
  fromYaml: reader(readYaml, {}),
  fromYamlArray: reader(readYaml, []),
  fromJson: reader(fromJson, {}),
  fromJsonArray: reader(fromJson, []),
  mustFromJson: takes('string', fromJson),
};
