import { baseName } from '../../../../engine/shell/paths.ts';
import type { Json } from '../../../../engine/go/json/jsonValue.ts';
import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import { Bytes, takes, typed } from '../../../../engine/go/template/templateValues.ts';
import type { Chart } from '../chart/Chart.ts';
import { METADATA } from '../chart/metadata.ts';
import { toYaml } from '../functions/documents.ts';
import { base64Encode } from '../../../../engine/go/base64.ts';
import { stringList, stringMap } from '../functions/types.ts';
import { globMatcher } from '../globs.ts';
import type { Struct } from '../readYaml.ts';

const NOT_A_FILE =
  /^(?:templates\/|charts\/(?!.*\.prov$)|(?:Chart\.(?:yaml|lock)|values\.(?:yaml|schema\.json))$)/;

function filesOf(entries: readonly (readonly [string, string])[]): Dict {
  const texts = new Map(entries);
  const byName = (encode: (text: string) => string) =>
    takes('', () =>
      toYaml(Object.fromEntries(entries.map(([path, text]) => [baseName(path), encode(text)]))),
    );
  const methods = {
    Get: takes('string', (path: string) => texts.get(path) ?? ''),
    GetBytes: takes('string', (path: string) => new Bytes(texts.get(path) ?? '')),
    Glob: takes('string', (pattern: string) => {
      const matches = globMatcher(pattern);
      return filesOf(entries.filter(([path]) => matches?.(path) ?? true));
    }),
    AsConfig: byName(String),
    AsSecrets: byName(base64Encode),
    Lines: takes('string', (path: string) => {
      if (texts.get(path) === '') throw new Error('runtime error: index out of range [-1]');
      return stringList(texts.get(path)?.replace(/\n$/, '').split('\n') ?? []);
    }),
  };
  const files = Object.fromEntries(entries.map(([path, text]) => [path, new Bytes(text)]));
  return typed(files, { name: 'engine.files', zero: new Bytes(''), methods });
}

/** Returns `.Files`: the files of a chart that Helm does not read itself. */
export function filesObject({ files }: Chart): Dict {
  return filesOf([...files].filter(([path]) => !NOT_A_FILE.test(path)));
}

const goName = (name: string): string =>
  name.replace(/^api|^url|^.|-./g, (start) => start.replace('-', '').toUpperCase());

/** Returns all fields of a struct under their names in Go; missing ones are empty. */
function withGoNames(v: Json, { fields }: Struct): Dict {
  const entries = Object.entries(fields).map(([name, shape]) => {
    const own = v[name];
    if (shape === 'map[string]string') return [goName(name), stringMap(own as Dict | undefined)];
    if (!Array.isArray(shape)) return [goName(name), own ?? (shape === 'bool' ? false : '')];
    const [items, [element]] = [(own ?? []) as Json[], shape as [Struct | string]];
    return [
      goName(name),
      items.map((item) => (typeof element === 'string' ? item : withGoNames(item, element))),
    ];
  });
  return Object.fromEntries(entries) as Dict;
}

/** Returns `.Chart`. */
export function chartObject({ metadata }: Chart, IsRoot: boolean): Dict {
  return { ...withGoNames({ ...metadata }, METADATA), IsRoot };
}
