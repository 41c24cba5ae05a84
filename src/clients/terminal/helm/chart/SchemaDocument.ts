import type { Json } from '../../../../engine/go/json/jsonValue.ts';
import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { parseGoJson } from '../../../../engine/go/json/parseGoJson.ts';
import { patternMistake } from '../../../../engine/go/regexp.ts';
import { valueAt } from '../../../../engine/go/template/templateValues.ts';

/** A JSON schema or a part of it. */
export type Schema = Json | boolean;

/** The types of JSON Schema, in the order in which errors name them. */
export const TYPES = ['null', 'boolean', 'number', 'integer', 'string', 'array', 'object'];

const FILE = 'file:///values.schema.json';
const DRAFT =
  /^https?:\/\/json-schema\.org\/(?:draft-0([467])\/|draft\/(2019|2020)-\d\d\/)?schema#?$/;
const UNMODELLED = /^(?:\$dynamicRef|\$recursiveRef|unevaluatedItems)$/;

/** Keywords by what they hold. */
const ONE_SCHEMA =
  /^(?:additional(?:Items|Properties)|contains|else|if|items|not|propertyNames|then|unevaluatedProperties)$/;
const SCHEMA_LIST = /^(?:allOf|anyOf|oneOf|prefixItems)$/;
const SCHEMA_MAP = /^(?:\$defs|definitions|dependentSchemas|patternProperties|properties)$/;
const COUNT = /^(?:min|max)(?:Contains|Items|Length|Properties)$/;
const NUMBER = /^(?:minimum|maximum|multipleOf)$/;
const TEXT = /^(?:\$ref|description|format|title)$/;

const isSet = (v: unknown, fits: (x: unknown) => boolean): boolean =>
  Array.isArray(v) && v.every(fits) && new Set(v).size === v.length;
const isType = (v: unknown): boolean => TYPES.includes(v as string);

function isValid(keyword: string, v: unknown, draft: number): boolean {
  if (keyword === 'type') return isType(v) || (isSet(v, isType) && (v as unknown[]).length > 0);
  if (keyword === 'required') return isSet(v, (name) => typeof name === 'string');
  if (keyword === 'pattern') return typeof v === 'string' && !patternMistake(v);
  if (keyword === 'enum') return Array.isArray(v);
  if (keyword === 'uniqueItems') return typeof v === 'boolean';
  if (/^exclusiveM(?:in|ax)imum$/.test(keyword))
    return typeof v === (draft === 4 ? 'boolean' : 'number');
  if (SCHEMA_LIST.test(keyword)) return Array.isArray(v) && v.length > 0;
  if (SCHEMA_MAP.test(keyword)) return isMap(v);
  if (COUNT.test(keyword)) return Number.isInteger(v) && (v as number) >= 0;
  if (NUMBER.test(keyword)) return typeof v === 'number' && (keyword !== 'multipleOf' || v > 0);
  return !TEXT.test(keyword) || typeof v === 'string';
}

/** The content of `values.schema.json`. Throws when it is no schema, or needs what is not modelled. */
export class SchemaDocument {
  readonly root: Schema;
  /** 4, 6, 7, 2019 or 2020. */
  readonly draft: number;
  /** Parts by their `$id` or `$anchor`. */
  readonly #named = new Map<string, Schema>();
  /** For each part with `$ref`, the nearest part around it that has an address. */
  readonly #bases = new Map<Json, Schema>();
  /** The parts with `$ref` outside of definitions. */
  readonly #used: Json[] = [];

  constructor(text: string) {
    this.root = parseGoJson(text).value as Schema;
    const name = isMap(this.root) ? this.root['$schema'] : undefined;
    const draft = typeof name === 'string' ? DRAFT.exec(name) : [];
    if (!draft)
      throw new Error(`not modelled: the $schema ${name as string}; schemas are not downloaded`);
    this.draft = Number(draft[1] ?? draft[2] ?? 2020);
    this.#read(this.root, '', this.root);
  }

  /** Returns the part that the `$ref` of a part names. */
  target(from: Json): Schema {
    const reference = from['$ref'] as string;
    const [address = '', fragment = ''] = reference.split('#');
    if (address.startsWith('urn:') && !this.#named.has(address)) return true;
    const base = address === '' ? (this.#bases.get(from) ?? this.root) : this.#named.get(address);
    if (base === undefined) throw new Error(`not modelled: the $ref ${reference} to another file`);
    const step = (v: unknown, key: string): unknown =>
      typeof v === 'object' && v
        ? valueAt(v as Json, key.replaceAll('~1', '/').replaceAll('~0', '~'))
        : undefined;
    const found = /^[^/]/.test(fragment)
      ? this.#named.get(`#${fragment}`)
      : decodeURIComponent(fragment).split('/').slice(1).reduce(step, base);
    if (isMap(found) || typeof found === 'boolean') return found;
    throw new Error(`json-pointer in "${FILE}#${fragment}" not found`);
  }

  /** Checks that each reference has a target, as Helm does before it looks at values. */
  checkReferences(): void {
    for (const part of this.#used) this.target(part);
  }

  #read(part: unknown, path: string, outer: Schema): void {
    const refuse = (where: string): never => {
      throw new Error(`"${FILE}#" is not valid against metaschema: at '${where}'`);
    };
    if (typeof part === 'boolean') return;
    if (!isMap(part)) return refuse(path);
    const [id, anchor] = [part[this.draft === 4 ? 'id' : '$id'], part['$anchor']];
    if (typeof id === 'string') this.#named.set(id.replace(/#$/, ''), part);
    if (typeof anchor === 'string') this.#named.set(`#${anchor}`, part);
    const hasAddress =
      typeof id === 'string' && /^[^#]/.test(id) && (this.draft >= 2019 || !part['$ref']);
    const base = hasAddress ? part : outer;
    if ('$ref' in part) this.#bases.set(part, base);
    if ('$ref' in part && !/\/(?:\$defs|definitions)\//.test(path)) this.#used.push(part);
    for (const [keyword, v] of Object.entries(part)) {
      if (UNMODELLED.test(keyword))
        throw new Error(`not modelled: ${keyword} in values.schema.json`);
      if (!isValid(keyword, v, this.draft)) refuse(`${path}/${keyword}`);
      const isTuple = keyword === 'items' && Array.isArray(v) && this.draft < 2020;
      if (isTuple || SCHEMA_LIST.test(keyword) || SCHEMA_MAP.test(keyword))
        for (const [key, inner] of Object.entries(v as object))
          this.#read(inner, `${path}/${keyword}/${key}`, base);
      else if (ONE_SCHEMA.test(keyword)) this.#read(v, `${path}/${keyword}`, base);
    }
  }
}
