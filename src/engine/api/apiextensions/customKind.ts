import type { Kind } from '../Kind.ts';
import { kind } from '../Kind.ts';
import type { Decoded } from '../fields/decodeWithPaths.ts';
import { compareVersions } from '../helpers/compareVersions.ts';
import { dns1123Subdomain } from '../meta/names.ts';
import type { KubeObject } from '../meta/ObjectMeta.ts';
import { semanticEqual } from '../meta/semanticEqual.ts';
import { withGeneration } from '../meta/specStrategy.ts';
import type { Definition, DefinitionVersion } from './customresourcedefinition/fields.ts';
import type { CustomTraits } from './CustomTraits.ts';
import { customTable } from './customTable.ts';
import { decodeCustom } from './decodeCustom.ts';
import { defaultValue, withoutNulls } from './schema/defaultValue.ts';
import { pruneValue } from './schema/pruneValue.ts';
import type { SchemaProps } from './schema/SchemaProps.ts';
import { schemaStruct } from './schemaStruct.ts';
import type { Custom } from './validateCustom.ts';
import {
  finalizerWarnings,
  ruleWarnings,
  validateCustom,
  validateCustomStatus,
} from './validateCustom.ts';
import { valueAt } from './valueAt.ts';

type Strategy = Pick<
  Kind<Custom>,
  'prepareForCreate' | 'prepareForUpdate' | 'prepareForStatusUpdate'
>;

function withStatusOf(o: Custom, old: Custom): Custom {
  const { status: _, ...rest } = o;
  return old.status === undefined ? rest : { ...rest, status: old.status };
}

/** A write to `/status` changes only the status, and the managed fields that say who has set it. */
function statusWritten(o: Custom, old: Custom): Custom {
  const { managedFields: _, ...rest } = old.metadata ?? {};
  const { managedFields } = o.metadata ?? {};
  return withStatusOf({ ...old, metadata: managedFields ? { ...rest, managedFields } : rest }, o);
}

/** Increments the generation when anything but metadata changed. */
function raised(o: Custom, old: Custom): Custom {
  const generation = old.metadata?.generation ?? 0;
  const { metadata: _, ...now } = o;
  const { metadata: __, ...was } = old;
  return withGeneration(o, semanticEqual(now, was) ? generation : generation + 1);
}

/** Models: apiextensions-apiserver pkg/registry/customresource/strategy.go, status_strategy.go */
function strategyOf(v: DefinitionVersion): Strategy {
  if (v.subresources?.status === undefined) {
    return { prepareForCreate: (o) => withGeneration(o, 1), prepareForUpdate: raised };
  }
  return {
    prepareForCreate: (o) => withGeneration(withStatusOf(o, {}), 1),
    prepareForUpdate: (o, old) => raised(withStatusOf(o, old), old),
    prepareForStatusUpdate: statusWritten,
  };
}

function selectableOf(v: DefinitionVersion): Kind['selectable'] {
  const paths = v.selectableFields?.map((f) => f.jsonPath ?? '') ?? [];
  const entries = paths.map((path) => {
    const read = (o: KubeObject): string => {
      const found = valueAt(o, path);
      if (found === undefined || found === null) return '';
      return typeof found === 'string' ? found : JSON.stringify(found);
    };
    return [path.replace(/^\./, ''), read] as const;
  });
  return Object.fromEntries(entries);
}

function traitsOf(d: Definition, v: DefinitionVersion): CustomTraits {
  const { group = '', names = {}, versions } = d.spec ?? {};
  const schemaOf = (apiVersion: unknown): SchemaProps | undefined => {
    const asked = typeof apiVersion === 'string' ? apiVersion : `${group}/${v.name}`;
    return versions?.find((x) => `${group}/${x.name}` === asked)?.schema?.openAPIV3Schema;
  };
  const scale = v.subresources?.scale;
  return {
    place: `${group}/${names.plural}`,
    listKind: names.listKind ?? '',
    ...(scale ? { scale } : {}),
    decode: (input, keepsNulls): Decoded => decodeCustom(input, schemaOf, keepsNulls),
    read(stored) {
      const own = schemaOf(stored.apiVersion);
      const pruned = own ? withoutNulls(pruneValue(stored, own, '', { unknown: [] }), own) : stored;
      return defaultValue(pruned, v.schema?.openAPIV3Schema) as KubeObject;
    },
    ruleWarnings: (o, old) => ruleWarnings(o, old, v.schema?.openAPIV3Schema ?? {}),
  };
}

/** Models: customresource_handler.go defaultDeprecationWarning */
function deprecationOf({ spec = {} }: Definition, { name = '' }: DefinitionVersion): string {
  const [best] = (spec.versions ?? [])
    .flatMap((v) => (v.served && !v.deprecated ? (v.name ?? '') : []))
    .sort(compareVersions);
  const typeIn = (version: string): string => `${spec.group}/${version} ${spec.names?.kind}`;
  const advice = best && compareVersions(best, name) < 0 ? `; use ${typeIn(best)}` : '';
  return `${typeIn(name)} is deprecated${advice}`;
}

function make(d: Definition, v: DefinitionVersion): Kind {
  const { group = '', names = {}, scope } = d.spec ?? {};
  const { kind: name = '', plural = '', singular = '', shortNames = [], categories } = names;
  const schema = v.schema?.openAPIV3Schema ?? {};
  const custom = traitsOf(d, v);
  return kind<Custom>({
    group,
    version: v.name ?? '',
    kind: name,
    resource: plural,
    singular,
    shortNames,
    ...(categories ? { categories } : {}),
    namespaced: scope === 'Namespaced',
    fields: schemaStruct(schema, name),
    validateName: dns1123Subdomain,
    defaults: (o) => defaultValue(o, schema) as Custom,
    ...strategyOf(v),
    validate: (o) => validateCustom(o, undefined, schema, custom.scale),
    validateUpdate: (o, old) => validateCustom(o, old, schema, custom.scale),
    validateStatusUpdate: (o, old) => validateCustomStatus(o, old, schema, custom.scale),
    warnings: finalizerWarnings,
    updateSparesMeta: true,
    unconditionalUpdate: false,
    selectable: selectableOf(v)!,
    table: customTable(v.additionalPrinterColumns),
    ...(v.deprecated ? { deprecation: v.deprecationWarning ?? deprecationOf(d, v) } : {}),
    custom,
  });
}

const known = new WeakMap<Definition, Map<string, Kind | undefined>>();

/**
 * Returns the kind that a definition makes, in one of its versions; undefined when there is none.
 */
export function customKind(d: Definition, version: string): Kind | undefined {
  let own = known.get(d);
  if (!own) known.set(d, (own = new Map()));
  if (!own.has(version)) {
    const v = d.spec?.versions?.find((x) => x.name === version);
    own.set(version, v && make(d, v));
  }
  return own.get(version);
}
