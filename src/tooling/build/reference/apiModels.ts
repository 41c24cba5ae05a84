import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { filesBelow } from '../filesBelow.ts';

/** A field of a model as the API's documents describe it. */
interface ModelField {
  readonly text: string;
  readonly required: boolean;
}

/** A struct of the API's documents. */
export interface ApiModel {
  readonly text: string;
  /** By JSON name. */
  readonly fields: ReadonlyMap<string, ModelField>;
}

const COMMENT = String.raw`\/\*\*((?:[^*]|\*(?!\/))*)\*\/\n`;
const TYPE = new RegExp(`${COMMENT}export (?:interface|type)`);
const FIELD = new RegExp(String.raw`^ {4}(?:${COMMENT} {4})?"([\w$-]+)"(\??): `, 'gm');

/** Two fields that are fixed in the declaration of a kind; this model describes them. */
const TYPE_META = { model: 'v1/DeleteOptions', fields: ['apiVersion', 'kind'] };

/** A comment's text. The generator escapes stars, slashes and backslashes. */
function textOf(comment = ''): string {
  return comment
    .replace(/^[^\S\n]*\*[^\S\n]?/gm, '')
    .replace(/^@deprecated$/m, '')
    .replace(/\\([*/\\])/g, '$1')
    .trim();
}

function readModel(source: string): ApiModel {
  const fields = new Map<string, ModelField>();
  const [, own = ''] = /^export interface [^]*?\{\n([^]*?)^\}/m.exec(source) ?? [];
  for (const [, comment, field, optional] of own.matchAll(FIELD)) {
    fields.set(field!, { text: textOf(comment), required: optional === '' });
  }
  return { text: textOf(TYPE.exec(source)?.[1]), fields };
}

/** Declarations that carry the API's descriptions; the second package has what all kinds share. */
function declarations(): readonly string[] {
  const require = createRequire(import.meta.url);
  const kinds = require.resolve('kubernetes-models/package.json');
  const shared = createRequire(kinds).resolve('@kubernetes-models/apimachinery/package.json');
  return [kinds, shared].flatMap((manifest) => {
    const folder = dirname(manifest);
    // The core group's folder is the shallowest. Its model wins when two groups fit equally well.
    const files = filesBelow(folder).sort((a, b) => a.split('/').length - b.split('/').length);
    return files.filter((f) => f.endsWith('.d.ts')).map((f) => join(folder, f));
  });
}

let known: ReadonlyMap<string, readonly ApiModel[]> | undefined;

/** All models by version and name (`v1/PodSpec`), in several groups perhaps; read once. */
function models(): ReadonlyMap<string, readonly ApiModel[]> {
  if (known) return known;
  const found = new Map<string, ApiModel[]>();
  for (const file of declarations()) {
    const name = `${basename(dirname(file))}/${basename(file, '.d.ts')}`;
    const same = found.get(name) ?? [];
    found.set(name, [...same, readModel(readFileSync(file, 'utf8'))]);
  }
  return (known = found);
}

/** Adds descriptions of `apiVersion` and `kind`, which a kind's own declaration lacks. */
function withTypeMeta(m: ApiModel): ApiModel {
  const meta = models().get(TYPE_META.model)![0]!;
  const fields = new Map(m.fields);
  for (const name of TYPE_META.fields) {
    if (fields.get(name)?.text === '') fields.set(name, meta.fields.get(name)!);
  }
  return { ...m, fields };
}

/**
 * Returns the document of a Go struct (`v1.PodSpec`), or undefined. `fields` choose among structs
 * of one name in several groups.
 */
export function modelOf(go: string, fields: readonly string[]): ApiModel | undefined {
  const found = models().get(go.replace('.', '/')) ?? [];
  const fitting = found.filter((m) => fields.every((f) => m.fields.has(f)));
  const model = fitting.find((m) => m.fields.size === fields.length) ?? fitting[0] ?? found[0];
  return model && withTypeMeta(model);
}
