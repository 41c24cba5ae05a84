import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { quoted } from '../../../../engine/kubectl/errors.ts';
import { attempt, BuildError, inContext, notModelled } from '../BuildError.ts';
import type { Root } from '../Root.ts';
import { readValue } from '../tree/readTrees.ts';
import { decodeStruct } from './decodeStruct.ts';
import { KUSTOMIZATION } from './goTypes.ts';
import type { Kustomization } from './Kustomization.ts';

const FILE_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const UNMODELLED =
  /^(?:helmCharts|helmChartInflationGenerator|openapi|crds|validators|buildMetadata)$/i;

/** Deprecated fields and their successors, in the order of the warnings. */
const DEPRECATED = {
  bases: 'resources',
  commonLabels: 'labels',
  imageTags: 'images',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
  vars: 'replacements',
};

function fileText(root: Root): string {
  const texts = FILE_NAMES.map((name) => attempt(() => root.text(name)));
  const [text, second] = texts.filter((t) => typeof t === 'string');
  if (second !== undefined)
    throw new BuildError(`Found multiple kustomization files under: ${root.directory}\n`);
  if (text !== undefined) return text;
  throw new BuildError(
    `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${root.directory}'`,
  );
}

function decoded(text: string): Kustomization {
  const value = readValue(text);
  for (const [field, content] of Object.entries(isMap(value) ? value : {})) {
    if (UNMODELLED.test(field) && Object.keys(content ?? {}).length > 0)
      throw notModelled(`the field ${quoted(field)} of a kustomization`);
  }
  return decodeStruct(value, KUSTOMIZATION, { strict: true }) as Kustomization;
}

/** Reads and checks the kustomization of a directory, and warns of its deprecated fields. */
export function readKustomization(root: Root): Kustomization {
  const text = fileText(root);
  const k = inContext('invalid Kustomization', () => decoded(text));
  for (const [field, successor] of Object.entries(DEPRECATED).filter(([field]) => field in k)) {
    const fix = `${field === 'vars' ? '[EXPERIMENTAL] ' : ''}Run 'kustomize edit fix' to update your Kustomization automatically.`;
    root.env.err(
      `# Warning: '${field}' is deprecated. Please use '${successor}' instead. ${fix}\n`,
    );
  }
  const { apiVersion, kind: written, bases = [], imageTags = [], ...rest } = k;
  if (Object.values(rest).every((v) => v === '') && bases.length + imageTags.length === 0)
    throw new BuildError('kustomization.yaml is empty');
  const kind = written || 'Kustomization';
  const wanted = `kustomize.config.k8s.io/${kind === 'Component' ? 'v1alpha1' : 'v1beta1'}`;
  const mistakes = [
    !/^(?:Kustomization|Component)$/.test(kind) && 'kind should be Kustomization or Component',
    apiVersion && apiVersion !== wanted && `apiVersion for ${kind} should be ${wanted}`,
  ].filter(Boolean);
  if (mistakes.length > 0) {
    throw new BuildError(
      `Failed to read kustomization file under ${root.directory}:\n${mistakes.join('\n')}`,
    );
  }
  const resources = [...(k.resources ?? []), ...bases];
  return { ...rest, kind, resources, images: [...(k.images ?? []), ...imageTags] };
}
