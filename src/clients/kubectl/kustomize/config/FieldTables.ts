import { BuildError, inContext } from '../BuildError.ts';
import type { Gvk } from '../ResourceId.ts';
import { gvkText, isSelected, sortedByKind } from '../ResourceId.ts';
import { readValue } from '../tree/readTrees.ts';
import { decodeStruct, sliceType, struct } from './decodeStruct.ts';
import { each, FIELD_SPEC, GVK } from './goTypes.ts';
import type { FieldSpec } from './Kustomization.ts';

const TABLES = [
  'namePrefix',
  'nameSuffix',
  'namespace',
  'commonAnnotations',
  'commonLabels',
  'labels',
  'templateLabels',
  'varReference',
  'images',
  'replicas',
] as const;

/** A kind, and the fields that hold the name of an object of that kind. */
export interface NameReference extends Gvk {
  readonly fieldSpecs?: readonly FieldSpec[];
}

/** The fields that each transformer changes. Files in `configurations` add to them. */
export type FieldTables = { readonly [T in (typeof TABLES)[number]]?: readonly FieldSpec[] } & {
  readonly nameReference?: readonly NameReference[];
};

const SPECS = sliceType(FIELD_SPEC, 'types.FsSlice');
const REFERENCE = struct('builtinconfig.NameBackReferences', { fieldSpecs: SPECS }, GVK);
const CONFIGURATION = struct('builtinconfig.TransformerConfig', {
  ...each(SPECS, TABLES.join(' ')),
  nameReference: sliceType(REFERENCE, 'builtinconfig.nbrSlice'),
});

/** Adds specs to a table. One is left out if it selects the kind of a spec with the same path. */
export function mergeSpecs(
  table: readonly FieldSpec[] = [],
  added: readonly FieldSpec[] = [],
): FieldSpec[] {
  const merged = [...table];
  for (const spec of added) {
    const same = merged.find((old) => old.path === spec.path && isSelected(old, spec));
    if (!same) merged.push(spec);
    else if (!same.create !== !spec.create) throw new BuildError('conflicting fieldspecs');
  }
  return merged;
}

function sorted<T extends Gvk>(specs: readonly T[] = []): T[] {
  return sortedByKind(specs, (spec) => spec);
}

function mergeReferences(all: readonly NameReference[]): NameReference[] {
  const byKind = new Map<string, NameReference>();
  for (const reference of all) {
    const old = byKind.get(gvkText(reference));
    const fieldSpecs = old
      ? mergeSpecs(old.fieldSpecs, reference.fieldSpecs)
      : reference.fieldSpecs;
    byKind.set(gvkText(reference), { ...reference, fieldSpecs: fieldSpecs ?? [] });
  }
  return [...byKind.values()];
}

/** Returns the tables with the specs of both. */
export function mergeTables(old: FieldTables, added: FieldTables): FieldTables {
  const merged = <T extends Gvk>(table: string, merge: () => T[]): [string, T[]] => {
    const name = table.replace(/^./, (c) => c.toUpperCase()).replace('space', 'Space');
    return [table, sorted(inContext(`failed to merge ${name} fieldSpec`, merge))];
  };
  const references = [...(old.nameReference ?? []), ...sorted(added.nameReference)];
  return Object.fromEntries([
    ...TABLES.map((table) => merged(table, () => mergeSpecs(old[table], sorted(added[table])))),
    merged('nameReference', () => mergeReferences(references)),
  ]);
}

/** Reads a file of `configurations`. */
export function readTables(text: string): FieldTables {
  const value = inContext('error converting YAML to JSON', () => readValue(text));
  return inContext('error unmarshaling JSON: while decoding JSON', () =>
    decodeStruct(value, CONFIGURATION, { strict: true, converting: true }),
  ) as FieldTables;
}
