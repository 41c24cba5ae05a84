import type { GoType } from './decodeStruct.ts';
import { BOOL, sliceType, STRING, STRING_MAP, struct } from './decodeStruct.ts';

// The types by which kustomize decodes its files. Models: sigs.k8s.io/kustomize/api/types

/** Returns fields of one type. */
export function each(type: GoType, names: string): Record<string, GoType> {
  return Object.fromEntries(names.split(' ').map((name) => [name, type]));
}

const STRINGS = sliceType(STRING);
const strings = (names: string): Record<string, GoType> => each(STRING, names);

export const GVK = struct('resid.Gvk', strings('group version kind'));
const ID = struct('resid.ResId', strings('name namespace'), GVK);
export const FIELD_SPEC = struct('types.FieldSpec', { path: STRING, create: BOOL }, GVK);
export const SELECTOR = struct('types.Selector', strings('annotationSelector labelSelector'), ID);
export const METADATA = struct('types.ObjectMeta', {
  ...strings('name namespace'),
  ...each(STRING_MAP, 'labels annotations'),
});
export const PATCH = struct('types.Patch', {
  ...strings('path patch'),
  target: SELECTOR,
  options: struct('types.PatchArgs', each(BOOL, 'allowNameChange allowKindChange')),
});
export const MERGE_PATCHES = sliceType({ name: 'types.PatchStrategicMerge', json: 'string' });
export const IMAGE = struct('types.Image', strings('name newName tagSuffix newTag digest'));
export const REPLICA = struct('types.Replica', {
  name: STRING,
  count: { name: 'int64', json: 'number' },
});

const OPTIONS = struct('types.GeneratorOptions', {
  ...each(STRING_MAP, 'labels annotations'),
  ...each(BOOL, 'disableNameSuffixHash immutable'),
});
const GENERATOR = struct(
  'types.GeneratorArgs',
  { ...strings('namespace name behavior'), options: OPTIONS },
  struct('types.KvPairSources', { ...each(STRINGS, 'literals files envs'), env: STRING }),
);
export const CONFIG_MAP = struct('types.ConfigMapArgs', {}, GENERATOR);
export const SECRET = struct('types.SecretArgs', { type: STRING }, GENERATOR);

const FIELD_OPTIONS = struct('types.FieldOptions', {
  ...strings('delimiter encoding'),
  index: { name: 'int', json: 'number' },
  create: BOOL,
});
const TARGET = struct('types.TargetSelector', {
  select: SELECTOR,
  reject: sliceType(SELECTOR, '[]*types.Selector'),
  fieldPaths: STRINGS,
  options: FIELD_OPTIONS,
});
export const REPLACEMENT = struct('types.Replacement', {
  source: struct('types.SourceSelector', { fieldPath: STRING, options: FIELD_OPTIONS }, ID),
  targets: sliceType(TARGET, '[]*types.TargetSelector'),
  sourceValue: STRING,
});
export const REPLACEMENTS = sliceType(
  struct('types.ReplacementField', { path: STRING }, REPLACEMENT),
);

const LABEL = struct('types.Label', {
  pairs: STRING_MAP,
  ...each(BOOL, 'includeSelectors includeTemplates'),
  fields: sliceType(FIELD_SPEC),
});
const VAR = struct('types.Var', {
  name: STRING,
  objref: struct('types.Target', strings('apiVersion name namespace'), GVK),
  fieldref: struct('types.FieldSelector', { fieldPath: STRING }),
});

export const KUSTOMIZATION = struct(
  'types.Kustomization',
  {
    metadata: METADATA,
    ...strings('namePrefix nameSuffix namespace'),
    ...each(STRING_MAP, 'openapi commonLabels commonAnnotations'),
    ...each(STRINGS, 'resources components crds bases configurations'),
    ...each(STRINGS, 'generators transformers validators buildMetadata'),
    ...each(sliceType(PATCH), 'patches patchesJson6902'),
    ...each(sliceType(IMAGE), 'images imageTags'),
    labels: sliceType(LABEL),
    patchesStrategicMerge: MERGE_PATCHES,
    replacements: REPLACEMENTS,
    replicas: sliceType(REPLICA),
    vars: sliceType(VAR),
    sortOptions: struct('types.SortOptions', {
      order: { name: 'types.SortOrder', json: 'string' },
      legacySortOptions: struct('types.LegacySortOptions', each(STRINGS, 'orderFirst orderLast')),
    }),
    configMapGenerator: sliceType(CONFIG_MAP),
    secretGenerator: sliceType(SECRET),
    generatorOptions: OPTIONS,
    // A build with charts is refused before it is decoded.
    ...each(STRINGS, 'helmCharts helmChartInflationGenerator'),
    helmGlobals: struct('types.HelmGlobals', strings('chartHome configHome')),
  },
  struct('types.TypeMeta', strings('apiVersion kind')),
);
