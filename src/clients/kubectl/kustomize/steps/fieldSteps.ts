import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import { inContext } from '../BuildError.ts';
import type { FieldTables } from '../config/FieldTables.ts';
import { mergeSpecs } from '../config/FieldTables.ts';
import type { FieldSpec, Kustomization, Label } from '../config/Kustomization.ts';
import type { Root } from '../Root.ts';
import { generatorStep, withCommonOptions } from './generators.ts';
import { setImage } from './images.ts';
import { json6902Step, patchStep, strategicMergeStep } from './patches.ts';
import { replacementStep } from './replacements.ts';
import type { Step } from './Step.ts';
import { addAffix, addStrings, setNamespace, setReplicas } from './transformers.ts';

function labelSpecs(label: Label, tables: FieldTables): FieldSpec[] {
  const added = label.includeSelectors
    ? [tables.commonLabels]
    : [
        label.includeTemplates ? tables.templateLabels : [],
        [{ path: 'metadata/labels', create: true }],
      ];
  return inContext('failed to merge labels', () =>
    added.reduce<FieldSpec[]>(mergeSpecs, mergeSpecs(label.fields, tables.labels)),
  );
}

function configured(plugin: string, config: object, configure: () => Step): Step {
  const context = (): string =>
    `trouble configuring builtin ${plugin}Transformer with config: \`\n${goYaml(config)}\``;
  return inContext(context, configure);
}

/** Returns the generators of a kustomization's own fields. */
export function generatorSteps(root: Root, k: Kustomization): Step[] {
  const { configMapGenerator: ConfigMap = [], secretGenerator: Secret = [] } = k;
  return (['ConfigMap', 'Secret'] as const).flatMap((kind) =>
    ({ ConfigMap, Secret })[kind].map((entry) =>
      generatorStep(root, kind, withCommonOptions(entry, k.generatorOptions)),
    ),
  );
}

/** Returns the transformers of a kustomization's own fields, in the order in which they run. */
export function transformerSteps(root: Root, k: Kustomization, tables: FieldTables): Step[] {
  const { patchesStrategicMerge: paths = [], replacements } = k;
  const steps = [
    paths.length > 0 &&
      configured('PatchStrategicMerge', { paths }, () => strategicMergeStep(root, paths)),
    k.patches?.map((entry) => configured('Patch', entry, () => patchStep(root, entry))),
    k.namespace && setNamespace(k.namespace, { fieldSpecs: tables.namespace }),
    k.namePrefix && addAffix('prefixes', k.namePrefix, tables.namePrefix),
    k.nameSuffix && addAffix('suffixes', k.nameSuffix, tables.nameSuffix),
    k.labels?.map((label) => addStrings(label.pairs, labelSpecs(label, tables))),
    addStrings(k.commonLabels, tables.commonLabels),
    addStrings(k.commonAnnotations, tables.commonAnnotations),
    k.patchesJson6902?.map(({ patch: jsonOp, options: _, ...entry }) =>
      configured('PatchJson6902', { ...entry, jsonOp }, () =>
        json6902Step(root, { ...entry, jsonOp }),
      ),
    ),
    k.replicas?.map((replica) => setReplicas(replica, tables.replicas)),
    k.images?.map((image) => setImage(image, tables.images)),
    configured('Replacement', { Replacements: replacements }, () =>
      replacementStep(root, replacements),
    ),
  ];
  return steps.flat().filter((step) => typeof step === 'function');
}
