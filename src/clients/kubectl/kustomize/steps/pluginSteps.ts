import { BuildError, inContext, notModelled } from '../BuildError.ts';
import type { GoType } from '../config/decodeStruct.ts';
import {
  BOOL,
  decodeStruct,
  sliceType,
  STRING,
  STRING_MAP,
  struct,
} from '../config/decodeStruct.ts';
import * as types from '../config/goTypes.ts';
import type {
  Generator,
  Image,
  Patch,
  Replacement,
  Replica,
  Strings,
} from '../config/Kustomization.ts';
import type { Resource } from '../Resource.ts';
import { gvkText, idText } from '../ResourceId.ts';
import type { Root } from '../Root.ts';
import { toJson } from '../tree/treeJson.ts';
import { generatorStep } from './generators.ts';
import { setImage } from './images.ts';
import type { Json6902 } from './patches.ts';
import { json6902Step, patchStep, strategicMergeStep } from './patches.ts';
import { replacementStep } from './replacements.ts';
import type { Step } from './Step.ts';
import type { NamespaceOptions } from './transformers.ts';
import { addAffix, addStrings, setNamespace, setReplicas } from './transformers.ts';

/** The fields of all built-in plugins; each decodes its own. */
interface Config extends Generator, Omit<Patch, 'options'>, Json6902, NamespaceOptions {
  readonly metadata?: { readonly name?: string; readonly namespace?: string };
  readonly options?: NonNullable<Generator['options'] & Patch['options']>;
  readonly labels?: Strings;
  readonly annotations?: Strings;
  readonly prefix?: string;
  readonly suffix?: string;
  readonly imageTag?: Image;
  readonly replica?: Replica;
  readonly replacements?: readonly Replacement[];
  readonly paths?: readonly string[];
  readonly patches?: string;
}

interface Plugin {
  readonly fields: Readonly<Record<string, GoType>>;
  readonly embedded?: GoType;
  readonly configure: (config: Config, root: Root) => Step;
}

const fieldSpecs = sliceType(types.FIELD_SPEC);
const metadata = types.METADATA;

function affixes(fields: Plugin['fields']): Plugin {
  const configure = ({ prefix = '', suffix = '', fieldSpecs: specs }: Config): Step => {
    if (!specs) throw new BuildError('fieldSpecs is not expected to be nil');
    const steps = [addAffix('prefixes', prefix, specs), addAffix('suffixes', suffix, specs)];
    return (all) => steps.forEach((step) => step(all));
  };
  return { fields: { ...fields, fieldSpecs }, configure };
}

function generator(kind: 'ConfigMap' | 'Secret', embedded: GoType): Plugin {
  const configure = (c: Config, root: Root): Step => {
    const name = c.name || (c.metadata?.name ?? '');
    const namespace = c.namespace || (c.metadata?.namespace ?? '');
    return generatorStep(root, kind, { ...c, name, namespace });
  };
  return { fields: { metadata }, embedded, configure };
}

const PLUGINS: Readonly<Record<string, Plugin>> = {
  ConfigMapGenerator: generator('ConfigMap', types.CONFIG_MAP),
  SecretGenerator: generator('Secret', types.SECRET),
  PrefixTransformer: affixes({ prefix: STRING }),
  SuffixTransformer: affixes({ suffix: STRING }),
  PrefixSuffixTransformer: affixes({ prefix: STRING, suffix: STRING }),
  AnnotationsTransformer: {
    fields: { annotations: STRING_MAP, fieldSpecs },
    configure: (c) => addStrings(c.annotations, c.fieldSpecs),
  },
  LabelTransformer: {
    fields: { labels: STRING_MAP, fieldSpecs },
    configure: (c) => addStrings(c.labels, c.fieldSpecs),
  },
  ImageTagTransformer: {
    fields: { imageTag: types.IMAGE, fieldSpecs },
    configure: (c) => setImage(c.imageTag, c.fieldSpecs),
  },
  NamespaceTransformer: {
    fields: { metadata, fieldSpecs, unsetOnly: BOOL, setRoleBindingSubjects: STRING },
    configure: (c) => setNamespace(c.metadata?.namespace ?? '', c),
  },
  PatchTransformer: { fields: types.PATCH.fields!, configure: (c, root) => patchStep(root, c) },
  PatchJson6902Transformer: {
    fields: { target: types.SELECTOR, path: STRING, jsonOp: STRING },
    configure: (c, root) => json6902Step(root, c),
  },
  PatchStrategicMergeTransformer: {
    fields: { paths: types.MERGE_PATCHES, patches: STRING },
    configure: (c, root) => strategicMergeStep(root, c.paths ?? [], c.patches),
  },
  ReplacementTransformer: {
    fields: { replacements: types.REPLACEMENTS },
    configure: (c, root) => replacementStep(root, c.replacements),
  },
  ReplicaCountTransformer: {
    fields: { replica: types.REPLICA, fieldSpecs },
    configure: (c) => setReplicas(c.replica, c.fieldSpecs),
  },
};

const UNMODELLED = /^(?:(?:HelmChartInflation|IAMPolicy)Generator|(?:Hash|ValueAdd)Transformer)$/;

/** Configures an object of `generators` or `transformers`. Unknown fields in it are ignored. */
export function pluginStep(root: Root, r: Resource, role: 'generator' | 'transformer'): Step {
  const { group, version, kind } = r.id;
  const id = idText(r.originalId);
  if (group !== '' || version !== 'builtin')
    throw new BuildError(`external plugins disabled; unable to load external plugin '${kind}'`);
  if (UNMODELLED.test(kind)) throw notModelled(`the built-in plugin ${kind}`);
  if (!Object.hasOwn(PLUGINS, kind))
    throw new BuildError(`unable to load builtin ${gvkText(r.id)}`);
  const { fields, embedded, configure } = PLUGINS[kind]!;
  const step = inContext(`plugin ${id} fails configuration`, () => {
    const type = struct(`builtins.${kind}Plugin`, fields, ...(embedded ? [embedded] : []));
    const value = toJson(r.tree);
    const config = inContext('error unmarshaling JSON: while decoding JSON', () =>
      decodeStruct(value, type, { converting: true }),
    );
    return configure(config as Config, root);
  });
  if (!kind.toLowerCase().endsWith(role)) throw new BuildError(`plugin ${id} not a ${role}`);
  return step;
}
