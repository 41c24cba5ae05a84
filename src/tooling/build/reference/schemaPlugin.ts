import { KINDS } from '../../../engine/api/kinds.ts';
import type { Plugin } from 'vite';
import type { Describe, JsonSchema } from '../../../engine/api/fields/jsonSchema.ts';
import { jsonSchema } from '../../../engine/api/fields/jsonSchema.ts';
import { EXPLAINED_STRUCTS } from '../../../clients/kubectl/explain/explainedStructs.ts';
import type { Reference } from '../../../clients/kubectl/explain/Reference.ts';
import { modelOf } from './apiModels.ts';
import { fieldShapes } from './fieldShapes.ts';

/** Longer descriptions are cut: the editor shows a hint, not the reference. */
const TEXT_MAX = 240;

function cut(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length > TEXT_MAX ? `${line.slice(0, TEXT_MAX - 1)}…` : line;
}

const describe: Describe = (go, field) => {
  const model = modelOf(go, field === undefined ? [] : [field]);
  const text = field === undefined ? model?.text : model?.fields.get(field)?.text;
  return text ? cut(text) : undefined;
};

/** Returns the API's descriptions of every struct and of the non-scalar types. */
function reference(): Reference {
  const structs = EXPLAINED_STRUCTS.map((s) => {
    const names = Object.keys(s.fields);
    const model = modelOf(s.go, names);
    const fields = names.map((n) => [n, model?.fields.get(n)?.text ?? '']);
    const required = names.filter((n) => model?.fields.get(n)?.required);
    return { text: model?.text ?? '', fields: Object.fromEntries(fields), required };
  });
  const text = (go: string): string => modelOf(go, [])?.text ?? '';
  const types = {
    time: text('v1.Time'),
    microTime: text('v1.MicroTime'),
    intOrString: text('intstr.IntOrString'),
  };
  return { structs, types };
}

function editorSchema(): JsonSchema {
  const schema = jsonSchema(KINDS, describe);
  const definitions = Object.entries(schema.definitions!).map(([name, struct]) => {
    const names = Object.keys(struct.properties!);
    const model = modelOf(name.replace(/\.\d+$/, ''), names);
    const requiredByApi = names.filter((field) => model?.fields.get(field)?.required);
    return [name, { ...struct, requiredByApi }] as const;
  });
  return { ...schema, definitions: Object.fromEntries(definitions) };
}

const MODULES: Readonly<Record<string, () => unknown>> = {
  'virtual:kubernetes-schema': editorSchema,
  'virtual:kubernetes-shapes': () => fieldShapes(KINDS),
  'virtual:kubernetes-reference': reference,
};

/**
 * Serves modules generated at build time from our fields and the API's own descriptions, and never
 * committed: `virtual:kubernetes-schema`, the editor's JSON schema,
 * `virtual:kubernetes-shapes`, which says only how its fields nest, and
 * `virtual:kubernetes-reference`, the texts of `kubectl explain`.
 */
export function schemaPlugin(): Plugin {
  return {
    name: 'kubernetes-schema',
    resolveId: (id) => (Object.hasOwn(MODULES, id) ? `\0${id}` : undefined),
    load(id) {
      const make = MODULES[id.slice(1)];
      if (!id.startsWith('\0') || make === undefined) return undefined;
      return `export default JSON.parse(${JSON.stringify(JSON.stringify(make()))})`;
    },
  };
}
