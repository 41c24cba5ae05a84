import reference from 'virtual:kubernetes-reference';
import type { Field, Struct } from '../../../../engine/api/fields/Field.ts';
import { OBJECT_META } from '../../../../engine/api/meta/ObjectMeta.ts';
import { EXPLAINED_STRUCTS } from '../../../kubectl/explain/explainedStructs.ts';
import { fieldType } from '../protobuf/messages.ts';

/** A schema of OpenAPI. Members that are undefined are not printed. */
export interface Schema {
  readonly properties?: Readonly<Record<string, Schema>> | undefined;
  readonly items?: Schema | undefined;
  readonly additionalProperties?: Schema | boolean | undefined;
  readonly required?: readonly string[] | undefined;
  readonly [keyword: string]: unknown;
}

const PACKAGES: Readonly<Record<string, string>> = {
  meta: 'apimachinery.pkg.apis',
  api: 'apimachinery.pkg',
  util: 'apimachinery.pkg',
  pkg: 'apimachinery',
  apiextensions: 'apiextensions-apiserver.pkg.apis',
  apiregistration: 'kube-aggregator.pkg.apis',
};

const STRING = { type: 'string' };
const INT64 = { type: 'integer', format: 'int64' };

const SCALARS: Readonly<Record<string, Schema>> = {
  string: STRING,
  bool: { type: 'boolean' },
  int32: { type: 'integer', format: 'int32' },
  int64: INT64,
  float64: { type: 'number', format: 'double' },
  bytes: { type: 'string', format: 'byte' },
};

/** Returns the name of a message in OpenAPI: `io.k8s.api.core.v1.Pod`. */
export function schemaName(message: string): string {
  return `io.k8s.${PACKAGES[message.split('.')[0]!] ?? 'api'}.${message}`;
}

/** Returns the extensions by which clients compute patches. */
function mergeRules(f: Field): Schema {
  const strategies = [
    f.mergeKey !== undefined && 'merge',
    f.retainKeys && 'retainKeys',
    f.replace && 'replace',
  ].filter(Boolean);
  const keys = f.atomic ? undefined : (f.keys ?? (f.mergeKey ? [f.mergeKey] : undefined));
  const listType = keys ? 'map' : f.set || f.mergeKey === '' ? 'set' : 'atomic';
  return {
    'x-kubernetes-list-map-keys': keys,
    'x-kubernetes-list-type': f.type === 'list' ? listType : undefined,
    'x-kubernetes-map-type': f.type === 'map' && f.atomic ? 'atomic' : undefined,
    'x-kubernetes-patch-merge-key': f.mergeKey || undefined,
    'x-kubernetes-patch-strategy': strategies.join() || undefined,
  };
}

/** The named schemas of one OpenAPI document, derived from the engine's field tables. */
export class Schemas {
  readonly version: 2 | 3;
  readonly byName: Record<string, Schema> = {};

  constructor(version: 2 | 3) {
    this.version = version;
  }

  /** Returns a reference to a named schema, which `make` creates at its first use. */
  define(name: string, make: () => Schema): Schema {
    if (!this.byName[name]) {
      // The placeholder ends the recursion of a schema that contains itself.
      this.byName[name] = {};
      this.byName[name] = make();
    }
    return { $ref: `#/${this.version === 2 ? 'definitions' : 'components/schemas'}/${name}` };
  }

  /** Returns the schema of a struct whose protobuf message has this name. */
  struct(struct: Struct, message: string): Schema {
    const texts = reference.structs[EXPLAINED_STRUCTS.indexOf(struct)];
    const properties = Object.entries(struct.fields).map(([name, f]) => {
      const own = {
        description: texts?.fields[name] || undefined,
        default: this.version === 3 ? f.default : undefined,
      };
      return [
        name,
        this.#annotated(this.#field(f, fieldType(message, name) ?? ''), {
          ...own,
          ...mergeRules(f),
        }),
      ];
    });
    return {
      description: texts?.text,
      type: 'object',
      required: texts?.required.length ? texts.required : undefined,
      properties: Object.fromEntries(properties),
    };
  }

  /** Returns the properties that every object has. */
  objectProperties(): Readonly<Record<string, Schema>> {
    const texts = reference.structs[EXPLAINED_STRUCTS.findIndex((s) => s.go === 'v1.Pod')]!.fields;
    const metadata = this.#field(
      { type: 'struct', struct: () => OBJECT_META },
      'meta.v1.ObjectMeta',
    );
    return {
      apiVersion: { ...STRING, description: texts['apiVersion'] },
      kind: { ...STRING, description: texts['kind'] },
      metadata: this.#annotated(metadata, { description: texts['metadata'] }),
    };
  }

  /** Returns the schema of a list of objects. */
  list(items: Schema): Schema {
    const metadata = this.define(schemaName('meta.v1.ListMeta'), () => ({
      type: 'object',
      properties: {
        continue: STRING,
        remainingItemCount: INT64,
        resourceVersion: STRING,
        selfLink: STRING,
      },
    }));
    const properties = { ...this.objectProperties(), metadata, items: { type: 'array', items } };
    return { type: 'object', required: ['items'], properties };
  }

  /** Version 3 allows no keywords beside a reference. */
  #annotated(schema: Schema, more: Schema): Schema {
    return this.version === 3 && schema['$ref']
      ? { allOf: [schema], ...more }
      : { ...schema, ...more };
  }

  #field(f: Field, message: string): Schema {
    // These parts of a definition's schema have several JSON types.
    if (!f.of && /\.JSON(SchemaPropsOr\w+)?$/.test(message))
      return this.define(schemaName(message), () => ({}));
    if (f.type === 'list') return { type: 'array', items: this.#field(f.of!, message) };
    if (f.type === 'map')
      return { type: 'object', additionalProperties: this.#field(f.of!, message) };
    const scalar = SCALARS[f.type];
    if (scalar) return { ...scalar, enum: f.enum?.toSorted() };
    return this.define(schemaName(message), () =>
      f.struct ? this.struct(f.struct(), message) : this.#special(f),
    );
  }

  #special({ type }: Field): Schema {
    if (type === 'any') return { type: 'object' };
    const description = reference.types[type as keyof typeof reference.types];
    if (type === 'time' || type === 'microTime')
      return { description, ...STRING, format: 'date-time' };
    const [number, format] = type === 'quantity' ? ['number'] : ['integer', 'int-or-string'];
    return {
      description,
      format,
      ...(this.version === 2 ? STRING : { oneOf: [STRING, { type: number }] }),
    };
  }
}
