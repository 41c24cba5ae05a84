import { unzipSync } from 'fflate/browser';
import { describe, expect, it } from 'vitest';
import { fromBytes } from '../../../../engine/go/bytes.ts';
import { cp949 } from '../../../../tooling/testing/savedForms.ts';
import { FIRST_FILES } from '../../../base/stores/editorStore.ts';
import { placeInSources } from './buildKustomization.ts';
import { planApply } from './planApply.ts';
import { writeZip } from './writeZip.ts';
import { safeNames } from '../opening/zipNames.ts';

type Files = Readonly<Record<string, string>>;

const map = (name: string, value = 'v'): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  key: ${value}\n`;
const NAMESPACE = 'apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n';
const COMPOSE = 'services:\n  web: {image: nginx}\n';
const EXAMPLES = Object.fromEntries(FIRST_FILES.map(({ name, text }) => [name, text]));
const OVERLAYS = {
  'base/kustomization.yaml': 'resources: [a.yaml]',
  'base/a.yaml': map('a'),
  'dev/kustomization.yaml': 'resources:\n- ../base\n',
  'prod/kustomization.yaml': 'resources: ["../base/"]',
};

const contentsOf = (files: Files) => new Map(Object.entries(files));

function plan(files: Files, front = '') {
  const { steps, skipped } = planApply(contentsOf(files), front);
  return {
    steps: steps.map(({ name, error }) => (error ? `${error.file}:${error.line}` : name)),
    skipped: Object.fromEntries(skipped.map(({ name, reason }) => [name, reason])),
  };
}

describe('Apply all', () => {
  it('applies Namespaces first, and skips what is no manifest', () => {
    const others = {
      '.env': 'A=b',
      'empty.yaml': '',
      'package.json': '{"name": "a"}',
      'a.yaml.bak': map('old'),
      ks: '\0',
    };
    const chart = { 'c/Chart.yaml': 'apiVersion: v2', 'c/templates/a.yaml': map('c') };
    const own = { 'a.yaml': map('a'), 'z.yml': NAMESPACE, 'compose.yaml': COMPOSE };
    expect(plan({ ...EXAMPLES, ...others, ...chart, ...own })).toEqual({
      steps: ['z.yml', 'a.yaml'],
      skipped: {
        ...Object.fromEntries(Object.keys(others).map((name) => [name, 'other'])),
        'c/Chart.yaml': 'chart',
        'c/templates/a.yaml': 'chart',
        'compose.yaml': 'compose',
        'nginx.yaml': 'example',
        'ubuntu.yaml': 'example',
      },
    });
  });

  it('applies the examples if there is nothing else', () => {
    expect(plan(EXAMPLES).steps).toEqual(['nginx.yaml', 'ubuntu.yaml']);
  });

  it('applies one of two overlays for the same objects, and not their base', () => {
    expect(plan({ ...OVERLAYS, 'dev/old.yaml': map('old'), 'b.yaml': map('b') })).toEqual({
      steps: ['dev/kustomization.yaml', 'b.yaml'],
      skipped: { 'prod/kustomization.yaml': 'overlay', 'dev/old.yaml': 'unlisted' },
    });
    expect(plan(OVERLAYS, 'prod/kustomization.yaml').steps).toEqual(['prod/kustomization.yaml']);
    const apart = { ...OVERLAYS, 'prod/kustomization.yaml': 'resources: [../base]\nnamespace: p' };
    expect(plan(apart).steps).toEqual(['dev/kustomization.yaml', 'prod/kustomization.yaml']);
  });

  it.each([
    [{ 'base/a.yaml': `${map('a')}  b: c: d\n` }, 'base/a.yaml:7'],
    [{ 'base/a.yaml': fromBytes(cp949(`\n# 한\n${map('a')}`)) }, 'base/a.yaml:2'],
    [
      { 'base/kustomization.yaml': 'resources:\n- a.yaml\n- gone.yaml' },
      'base/kustomization.yaml:3',
    ],
    [{ 'dev/kustomization.yaml': 'resources: [../base]\nnamspace: a' }, 'dev/kustomization.yaml:2'],
    [{ 'dev/kustomization.yaml': 'resources: [../base]\na: b: c' }, 'dev/kustomization.yaml:2'],
  ])('places the error of a build at its file and line (%#)', (changed, place) => {
    const { 'prod/kustomization.yaml': _other, ...files } = OVERLAYS;
    expect(plan({ ...files, ...changed }).steps).toEqual([place]);
  });

  it('refuses a value in CP949 at its line', () => {
    expect(plan({ 'a.yaml': fromBytes(cp949(map('a', '한'))) }).steps).toEqual(['a.yaml:6']);
  });

  it('traces a line of the built text back to its source', () => {
    const contents = contentsOf({
      'kustomization.yaml': 'resources: [all.yaml]\nnamePrefix: dev-',
      'all.yaml': `${map('one')}---\n${map('two', '1 # a number')}`,
    });
    const { build, text } = planApply(contents, '').steps[0]!;
    const line = text.split('\n').indexOf('  key: 1') + 1;
    const place = placeInSources(build!, { key: 'ConfigMap/default/dev-two', line }, contents);
    expect(place).toEqual({ file: 'all.yaml', line: 13 });
  });
});

describe('Download all', () => {
  it('leaves only manifests to kubectl apply -R', () => {
    const files = {
      'a.yaml': map('a'),
      'b/b.yaml': map('b'),
      'z.yaml': NAMESPACE,
      '.env': 'A=b',
      'e.yaml': '',
    };
    const zip = writeZip(contentsOf({ ...EXAMPLES, ...files, 'compose.yaml': COMPOSE }), '', [
      'nginx.yaml',
    ]);
    expect(Object.keys(unzipSync(zip.bytes))).toEqual([
      'nginx.yaml',
      ...Object.keys(files),
      'compose.yaml.txt',
      'kubarium-apply.sh',
    ]);
    expect(zip).toMatchObject({
      commands: ['kubectl apply -f z.yaml', 'kubectl apply -R -f .'],
      renamed: [['compose.yaml', 'compose.yaml.txt']],
      leftOut: ['ubuntu.yaml'],
    });
  });

  it('names each source beside a kustomization, whose files keep their names', () => {
    const files = {
      ...OVERLAYS,
      'dev/patch.json': '[]',
      "it's $(a).yaml": map('b'),
      'c,d.yaml': map('c'),
    };
    expect(writeZip(contentsOf(files), '', [])).toMatchObject({
      commands: [
        'kubectl apply -k dev',
        `kubectl apply -f '"c,d.yaml"'`,
        String.raw`kubectl apply -f 'it'\''s $(a).yaml'`,
      ],
      renamed: [],
    });
  });

  it('has only names that every system can extract', () => {
    const names = {
      '../../a': '__/__/a',
      '/etc/b': 'etc/b',
      'C:\\c': 'C_/c',
      'd\n?.yaml': 'd__.yaml',
      'aux.yaml': '_aux.yaml',
      'e.': 'e_',
      'F.yaml': 'F.yaml',
      'f.yaml': 'f-2.yaml',
      etc: 'etc-2',
      'kubarium-apply.sh': 'kubarium-apply-2.sh',
      '한/.env': '한/.env',
    };
    expect(safeNames(Object.keys(names))).toEqual(Object.values(names));
  });
});
