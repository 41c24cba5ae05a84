import { stringify } from 'yaml';
import { isMap } from '../../../engine/go/json/jsonValue.ts';
import { Dice } from './Dice.ts';
import type { Overlay } from './Overlay.ts';
import type { Manifest } from './randomObjects.ts';
import { randomBody, randomObjects, randomPairs, randomText } from './randomObjects.ts';

const POD = 'spec.template.spec';

function yaml(d: Dice, value: unknown): string {
  const nullStr = d.one('null', 'null', '');
  return stringify(JSON.parse(JSON.stringify(value)), { version: '1.1', nullStr, lineWidth: 0 });
}

/** Returns a value with directives and nulls in random places. */
function withDirectives(d: Dice, value: unknown): unknown {
  if (Array.isArray(value)) {
    const items = value.map((item: unknown) => withDirectives(d, item));
    return isMap(value[0]) && d.chance(0.05) ? [...items, { $patch: 'replace' }] : items;
  }
  if (!isMap(value)) return value;
  const fields = Object.entries(value).map(([k, v]) => [
    k,
    d.chance(0.02) ? null : withDirectives(d, v),
  ]);
  return {
    ...Object.fromEntries(fields),
    $patch: d.maybe(0.06, d.one('delete', 'delete', 'replace')),
  };
}

function mergePatch(d: Dice, object: Manifest): string {
  const {
    apiVersion,
    kind,
    metadata: { name, namespace },
  } = object;
  const metadata = {
    name: d.chance(0.97) ? name : 'renamed',
    namespace,
    labels: d.maybe(0.3, { ...randomPairs(d), old: d.maybe(0.2, null) }),
    annotations: d.maybe(0.2, d.one(null, { note: d.one(null, 2, 'x') })),
    finalizers: d.maybe(0.1, ['c', 'd']),
  };
  return yaml(d, {
    ...(withDirectives(d, randomBody(d, object)) as object),
    apiVersion,
    kind,
    metadata,
  });
}

function jsonPatch(d: Dice): string {
  const container = '/spec/template/spec/containers';
  const operation = (): object =>
    d.one(
      { op: 'add', path: '/metadata/annotations/example.com~1a', value: d.one('b', 1) },
      { op: 'add', path: '/metadata/labels', value: randomPairs(d) },
      { op: d.one('add', 'replace'), path: '/spec/replicas', value: d.one(3, '3') },
      {
        op: 'add',
        path: `${container}/${d.one('-', 0, -1)}`,
        value: { name: 'extra', image: 'nginx' },
      },
      { op: 'replace', path: `${container}/${d.one(0, -1)}/image`, value: 'redis' },
      { op: 'remove', path: d.one(`${container}/0`, '/spec/selector', '/metadata/annotations') },
      { op: d.one('copy', 'move'), from: '/spec/template/spec', path: '/spec/old' },
      { op: 'replace', path: '/metadata/name', value: d.one('web', 'site') },
    );
  const operations = d.several(2, operation);
  return d.chance(0.3) ? JSON.stringify(operations) : yaml(d, operations);
}

function replacement(d: Dice, { kind, metadata }: Manifest): object {
  const delimited = d.maybe(0.2, { delimiter: d.one(':', '-'), index: d.one(0, 0, 1, -1, 5) });
  const create = d.chance(0.8);
  const path = (): string =>
    d.one(
      'metadata.annotations.[example.com/copy]',
      'metadata.labels.app',
      'spec.replicas',
      `${POD}.containers.${d.one('*', '0', '[name=app]')}.${d.one('image', 'env.[name=A].value', 'args.0')}`,
    );
  const fieldPath = d.one(
    undefined,
    undefined,
    'kind',
    'metadata.name',
    d.one('metadata.namespace', 'metadata.labels', 'spec.replicas'),
  );
  const select = d.one(
    { kind: 'Deployment' },
    { kind: 'Deployment', name: 'w.*' },
    { group: 'apps', labelSelector: 'app' },
  );
  return {
    source: { kind, name: metadata.name, fieldPath, options: d.maybe(0.1, { delimiter: 'e' }) },
    targets: [
      {
        select,
        reject: d.maybe(0.2, [{ name: 'api' }]),
        fieldPaths: d.several(2, path),
        options: { ...delimited, create },
      },
    ],
  };
}

function generator(d: Dice, name: string, behavior?: string): object[] {
  const options = {
    disableNameSuffixHash: d.chance(0.3),
    labels: d.maybe(0.5, randomPairs(d)),
    immutable: d.chance(0.2),
  };
  const literals = d.some(0.6, ['A', 'B', 'C']).map((key) => `${key}=${randomText(d)}`);
  const sources = {
    envs: d.maybe(0.3, ['app.env']),
    files: d.maybe(0.3, [d.one('app.env', 'key=app.env')]),
  };
  return [{ name, behavior, literals, ...sources, options: d.maybe(0.4, options) }];
}

/** Returns the transformers of one kustomization. */
function transformers(d: Dice, objects: readonly Manifest[]): object {
  const web = { kind: 'Deployment', name: 'web' };
  const patch = (): object => {
    const object = d.one(objects[0]!, d.one(...objects));
    const target = d.one(
      { kind: object.kind },
      { kind: object.kind, name: object.metadata.name },
      { kind: object.kind, labelSelector: 'app in (web)' },
    );
    if (d.chance(0.3))
      return {
        patch: jsonPatch(d),
        target: d.one(web, { group: 'apps', namespace: 'default|shop' }),
      };
    return {
      patch: mergePatch(d, object),
      target: d.maybe(0.4, target),
      options: d.maybe(0.1, { allowNameChange: true }),
    };
  };
  const label = (): object => ({
    pairs: randomPairs(d),
    includeSelectors: d.chance(0.3),
    includeTemplates: d.chance(0.4),
    fields: d.maybe(0.15, [
      {
        kind: 'Rollout',
        path: d.one('spec/template/metadata/labels', 'metadata/labels'),
        create: true,
      },
    ]),
  });
  const image = (): object => ({
    name: d.one('nginx', 'nginx:1.27', 'redis', 'host:5000/team/web', 'ngi.*'),
    ...Object.fromEntries(
      d.some(0.4, [
        ['newName', 'redis'],
        ['newTag', '2'],
        ['digest', 'sha256:cd'],
        ['tagSuffix', '-x'],
      ]),
    ),
  });
  return {
    namespace: d.maybe(0.3, d.one('shop', 'prod')),
    namePrefix: d.maybe(0.35, d.one('a-', 'b-')),
    nameSuffix: d.maybe(0.2, d.one('-1', '-2')),
    commonLabels: d.maybe(0.2, randomPairs(d)),
    labels: d.maybe(0.3, d.several(2, label)),
    commonAnnotations: d.maybe(0.2, { note: randomText(d) }),
    images: d.maybe(0.3, d.several(2, image)),
    replicas: d.maybe(0.15, [{ name: 'web', count: d.one(0, 5) }]),
    patches: d.maybe(0.5, d.several(2, patch)),
    patchesStrategicMerge: d.maybe(0.15, [mergePatch(d, d.one(...objects))]),
    patchesJson6902: d.maybe(0.1, [{ target: web, patch: jsonPatch(d) }]),
    replacements: d.maybe(0.2, [replacement(d, d.one(...objects))]),
  };
}

/** Returns a base with one or two layers above it, and sometimes a component or a second variant. */
export function randomOverlay(seed: number): Overlay {
  const d = new Dice(seed);
  const objects = randomObjects(d);
  const files: Record<string, string> = {};
  const folder = (name: string, fields: object): string => {
    files[`${name}/kustomization.yaml`] = yaml(d, { metadata: { name }, ...fields });
    files[`${name}/app.env`] = `# ${name}\nD=${'long '.repeat(d.one(1, 12))}\n  E="e"\r\nF\n`;
    return `../${name}`;
  };
  const layer = (more: object): object => ({
    ...transformers(d, objects),
    configMapGenerator: d.maybe(0.3, generator(d, 'conf', d.one('merge', 'merge', 'replace'))),
    secretGenerator: d.maybe(0.1, generator(d, 'login', 'merge')),
    ...more,
  });
  const objref = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  const vars = [
    { name: 'NAME', objref },
    { name: 'PORT', objref, fieldref: { fieldPath: d.one('kind', 'spec.replicas') } },
  ];
  const hasVariants = d.chance(0.15);
  files['base/all.yaml'] = objects.map((object) => yaml(d, object)).join('---\n');
  let resources = [
    folder('base', {
      ...d.maybe(0.4, transformers(d, objects)),
      resources: ['all.yaml'],
      configMapGenerator: generator(d, 'conf'),
      secretGenerator: generator(d, 'login'),
      generatorOptions: d.maybe(0.2, {
        annotations: randomPairs(d),
        disableNameSuffixHash: d.chance(0.5),
      }),
      vars: d.maybe(hasVariants ? 0 : 0.25, d.some(0.7, vars)),
    }),
  ];
  if (hasVariants) {
    const affix = d.one('namePrefix', 'nameSuffix');
    resources = ['x', 'y'].map((name) =>
      folder(name, { resources, [affix]: name, namespace: d.maybe(0.4, name) }),
    );
  } else if (d.chance(0.3)) resources = [folder('middle', layer({ resources }))];
  const components = d.chance(0.2) ? [folder('part', layer({ kind: 'Component' }))] : undefined;
  const top = { resources, components, sortOptions: d.maybe(0.1, { order: 'fifo' }) };
  folder('overlay', hasVariants && d.chance(0.6) ? top : layer(top));
  return { name: `seed ${seed}`, files };
}
