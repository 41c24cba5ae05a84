import { isMap } from '../../../engine/go/json/jsonValue.ts';
import { parseGoJson } from '../../../engine/go/json/parseGoJson.ts';
import type { Dict } from '../../../engine/go/template/templateValues.ts';
import { setKey, valueAt } from '../../../engine/go/template/templateValues.ts';
import type { Invocation } from '../../kubectl/cli/Command.ts';
import type { FlagTable } from '../../../engine/kubectl/cli/flags.ts';
import { decodeFile } from '../../../engine/kubectl/manifest/decodeFile.ts';
import { splitDocuments } from '../../../engine/kubectl/manifest/splitDocuments.ts';
import { prefixing } from './messages.ts';
import { readYaml, unmarshalError, YAML_TO_STRUCT } from './readYaml.ts';
import type { ValueSyntax } from './setValues.ts';
import { setValues, typedWord } from './setValues.ts';

/** The flags that set values. */
export const VALUE_FLAGS: FlagTable = {
  values: { type: 'list', short: 'f' },
  set: { type: 'array' },
  'set-file': { type: 'array' },
  'set-json': { type: 'array' },
  'set-literal': { type: 'array' },
  'set-string': { type: 'array' },
};

/** Merges maps deeply into `base`; `over` wins, also with null. */
function override(base: Dict, over: Dict): Dict {
  for (const [key, value] of Object.entries(over)) {
    const old = valueAt(base, key);
    setKey(base, key, isMap(old) && isMap(value) ? override(old, value) : value);
  }
  return base;
}

/** Reads one document that must be a map. Its numbers are float64. */
export function readMap(text: string): Dict {
  const value = readYaml(text) ?? {};
  if (isMap(value)) return value;
  throw new Error(YAML_TO_STRUCT + unmarshalError(value, 'value', 'map[string]interface {}'));
}

/** Reads a file of values. Later documents override earlier ones. */
export function parseValues(content: string, name: string): Dict {
  return splitDocuments(decodeFile(name, content)).reduce(
    (values: Dict, { text, badSeparator }) => {
      if (badSeparator !== undefined)
        throw new Error(
          `error reading yaml document: invalid Yaml document separator: ${badSeparator}`,
        );
      return override(
        values,
        prefixing('cannot unmarshal yaml document: ', () => readMap(text)),
      );
    },
    {},
  );
}

function setJson(values: Dict, text: string): void {
  const isWhole = text.trimStart().startsWith('{');
  try {
    if (isWhole) override(values, parseGoJson(text).value as Dict);
    else setValues(values, text, 'json');
  } catch (cause) {
    throw new Error(`failed parsing --set-json data ${isWhole ? 'JSON: ' : ''}${text}`, { cause });
  }
}

/** Returns the values of the flags. They apply by kind, not in the order of the command line. */
export function givenValues({ flags, env }: Invocation): Dict {
  const read = (path: string): string => {
    if (/^(?:https?|oci):\/\//.test(path))
      throw new Error('not modelled: values from a URL; save the file first, with curl -O');
    const text = path === '-' ? env.stdin : env.readFile?.(path);
    if (text !== undefined) return text;
    throw new Error(
      env.listFiles?.(path)
        ? `read ${path}: is a directory`
        : `open ${path}: no such file or directory`,
    );
  };
  const values: Dict = {};
  for (const path of flags.list('values')) {
    const text = read(path);
    override(
      values,
      prefixing(`failed to parse ${path}: `, () => parseValues(text, path)),
    );
  }
  for (const text of flags.list('set-json')) setJson(values, text);
  const syntaxes: Readonly<Record<string, ValueSyntax>> = {
    set: typedWord,
    'set-string': String,
    'set-file': read,
    'set-literal': 'literal',
  };
  for (const [flag, syntax] of Object.entries(syntaxes))
    for (const text of flags.list(flag))
      prefixing(`failed parsing --${flag} data: `, () => setValues(values, text, syntax));
  return values;
}
