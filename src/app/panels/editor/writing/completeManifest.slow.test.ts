import builtIn from 'virtual:kubernetes-schema';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import { lookUpImage } from '../../../../engine/runtime/images/registry.ts';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { gatewayDefinitions } from '../../../../course/scenarios/gateway/definitions.ts';
import { scenarioConfig } from '../../../../course/scenarios/scenarios.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { hideCauses } from '../../../base/stores/lessonStore.ts';
import { setSituations } from '../../../base/stores/permissions.ts';
import { appliedOf } from '../apply/applyManifest.ts';
import { COMMON_IMAGES } from './common.ts';
import { completeManifest, isCompleted, type ValueSources } from './completeManifest.ts';
import { withGatewayFields } from './gatewaySchema.ts';
import { schemaKinds } from './schemaField.ts';
import { skeletonNames } from './skeletonNames.ts';
import { skeletons } from './skeletons.ts';
import { valueSources } from './valueSources.ts';

const schema = withGatewayFields(builtIn as JsonSchema);
const world = new LessonWorld();

const OTHER_FILE = `kind: Pod
metadata: { name: db, labels: { app: db, version: "2" } }
spec: { containers: [{ image: team/db:v1, ports: [{ name: sql, containerPort: 5432 }] }] }
---
kind: Service
metadata: { name: db }
spec: { ports: [{ port: 15432 }] }
---
kind: Secret
metadata: { name: elsewhere, namespace: dev }`;

const SOURCES: ValueSources = {
  texts: () => [OTHER_FILE],
  namespace: 'default',
  stored: (kinds, namespace) => world.order({ ask: 'objectsOfKinds', kinds, namespace }),
};

const SKELETONS = skeletons(skeletonNames([]));

const filled = (text: string): string => text.replaceAll(/\$\{\d:(.*?)\}/g, '$1');

const skeleton = (kind: string): string => filled(SKELETONS.get(kind)!);

async function apply(text: string, dryRun = false): Promise<readonly string[]> {
  const applied = await applyText(text, world.transport, { namespace: 'default', dryRun });
  return appliedOf(applied, text).verdicts.map(({ message }) => message);
}

beforeAll(async () => {
  await world.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
  await apply(gatewayDefinitions());
  for (const kind of ['Deployment', 'Secret']) await apply(skeleton(kind));
});

/** Completes at `§`. Each `result` has it after what was inserted. */
async function complete(text: string, sources: () => ValueSources | undefined = () => SOURCES) {
  const line = text.split('\n').findIndex((each) => each.includes('§'));
  const column = text.split('\n')[line]!.indexOf('§');
  const lines = text.replace('§', '').split('\n');
  const { from, to, completions } = await completeManifest(
    lines,
    { line, column },
    schema,
    sources(),
  );
  return completions.map((each) => {
    const inserted = each.text.replaceAll('\n', `\n${' '.repeat(from)}`);
    const changed = `${lines[line]!.slice(0, from)}${inserted}§${lines[line]!.slice(to)}`;
    return { ...each, result: lines.with(line, changed).join('\n') };
  });
}

const POD = 'kind: Pod\nspec:\n  containers:\n    - name: a\n      ';
const SERVICE = 'kind: Service\nspec:\n  ';

it.each([...SKELETONS.keys()])('the API server accepts the skeleton of a %s', async (kind) => {
  expect(await apply(skeleton(kind), true)).toEqual([expect.stringContaining('(server dry run)')]);
});

it('offers only images that the catalogue has', () => {
  expect(COMMON_IMAGES.split(/\s+/).filter((image) => lookUpImage(image).kind !== 'known')).toEqual(
    [],
  );
});

it.each([
  ['§', 'Pod Deployment Service'],
  ['kind: Pod\n---\n# Next\nd§', 'Pod Deployment Service'],
  ['kind: Pod\n§', 'apiVersion metadata spec'],
  ['kind: Deployment\nspec:\n  §', 'selector template replicas'],
  ['kind: HTTPRoute\nspec:\n  §', 'parentRefs hostnames rules'],
  [`${POD}§\n      ports: []`, 'image env'],
  [`${POD}image: b\n    - §`, 'name image'],
  [`${POD}livenessProbe: { exec: {}, § }`, 'initialDelaySeconds'],
  [`${POD}§\n        limits: {}`, 'resources readinessProbe'],
  [`${POD}§\n      - name: A`, 'ports env envFrom command'],
  [`${POD}image: §`, 'team/db:v1 nginx:1.27 busybox:1.36'],
])('begins the list in %j with %s', async (text, first) => {
  const labels = (await complete(text)).map(({ label }) => label);
  expect(labels.join(' ').slice(0, first.length)).toBe(first);
});

it.each([
  ['apiVersion: §\nkind: Deployment', ['apps/v1']],
  ['apiVersion: batch/v1\nkind: §', ['Job', 'CronJob']],
  ['apiVersion: example.com/v1\nkind: Service\n§', ['metadata:\n  ']],
  [`${SERVICE}selector:\n    §`, ['app: db', 'version: "2"', 'app: web']],
  [`${SERVICE}selector:\n    app: §`, ['db', 'web']],
  [`${SERVICE}ports:\n  - targetPort: §\n  selector: { app: db }`, ['5432', 'sql']],
  [`${SERVICE}ports:\n  - targetPort: §\n  selector: { app: web }`, ['80']],
  [
    'kind: Deployment\nspec:\n  selector: { matchLabels: { a: b } }\n  template: { metadata: { labels: { § } } }',
    ['a: b'],
  ],
  [
    'kind: Deployment\nspec:\n  selector: { matchLabels: { § } }\n  template: { metadata: { labels: { a: b } } }',
    ['a: b'],
  ],
  [`${POD}envFrom: [{ secretRef: { name: § } }]`, ['login']],
  [`${POD}envFrom: [{ secretRef: { name: § } }]\nmetadata: { namespace: dev }`, ['elsewhere']],
  [`${POD}env: [{ valueFrom: { secretKeyRef: { name: login, key: § } } }]`, ['password']],
  [`${POD}volumeMounts: [{ name: § }]\n  volumes: [{ name: data }]`, ['data']],
  [`${POD}ports: [{ containerPort: 81 }]\n      livenessProbe: { httpGet: { port: § } }`, ['81']],
  [`${POD}resources:\n        limits:\n          §`, ['cpu: ', 'memory: ']],
  [
    'kind: Ingress\nspec:\n  defaultBackend: { service: { name: db, port: { number: § } } }',
    ['15432'],
  ],
  ['kind: HTTPRoute\nspec:\n  rules:\n  - backendRefs:\n    - name: db\n      port: §', ['15432']],
  ['kind: NetworkPolicy\nspec:\n  policyTypes:\n    §', ['- Ingress', '- Egress']],
  ['kind: NetworkPolicy\nspec:\n  policyTypes: §', ['[Ingress]', '[Egress]']],
  ['kind: NetworkPolicy\nspec:\n  policyTypes: §\n  - Egress', []],
  [`${POD}env: [{ value: a, § }]`, ['name: ']],
  [`${POD}\n  volumes: [{ emptyDir: {}, § }]`, ['name: ']],
  [`${POD}\n  initContainers: [{ volumeMounts: [{ name: a }] }]\n  volumes: [{ name: § }]`, ['a']],
  [`${POD}image: "a"§`, []],
  [`${POD}  §`, []],
  [`${POD}# §`, []],
  [`${POD}image:§`, []],
  [`${POD}args:\n        - |\n          §`, []],
])('offers in %j exactly %j', async (text, texts) => {
  expect((await complete(text)).map((each) => each.text)).toEqual(texts);
});

it.each([
  ['kind: Pod\nme§ta:\n  name: a', 'metadata', 'kind: Pod\nmetadata§:\n  name: a'],
  ['kind: Pod\nme§\n  name: a', 'metadata', 'kind: Pod\nmetadata:§\n  name: a'],
  [`${POD}image: ng§inx:1.2 # old`, 'nginx:1.27', `${POD}image: nginx:1.27§ # old`],
  [`${POD}image: "ng§`, 'nginx:1.27', `${POD}image: "nginx:1.27"§`],
  [`${POD}image: "ng§"`, 'nginx:1.27', `${POD}image: "nginx:1.27§"`],
  [
    `${POD}envFrom:\n        s§`,
    'secretRef',
    `${POD}envFrom:\n        - secretRef:\n            §`,
  ],
  ['{\n"kind": "Pod",\n§\n}', 'spec', '{\n"kind": "Pod",\n"spec": §\n}'],
])('fits into %j', async (text, label, result) => {
  expect((await complete(text)).find((each) => each.label === label)?.result).toBe(result);
});

it.each([
  '      image:nginx',
  '        image: a',
  '   image: a',
  '\timage: a',
  '      image: "a',
  '      args: [a, b',
  '      image',
])('works below %j', async (mistake) => {
  const offered = await complete(`${POD}\n${mistake}\n      ports:\n        - §`);
  expect(offered[0]).toMatchObject({ text: 'containerPort: ', kind: 'required' });
});

it("offers a task's image first, and only the skeletons that a lesson allows", async () => {
  const inLesson = () => ({ ...SOURCES, images: ['mariadb:12.3'], skeletonKinds: ['Service'] });
  expect((await complete(`${POD}image: §`, inLesson))[0]!.label).toBe('mariadb:12.3');
  const offered = await complete('§', inLesson);
  expect(offered.filter(({ kind }) => kind === 'skeleton')).toMatchObject([{ label: 'Service' }]);
});

const LUNCH = `kind: Deployment
metadata: { name: lunch }
spec:
  template:
    metadata: { labels: { menu: "1", tier: front, odd: "a}" } }
    spec: { containers: [{ ports: [{ containerPort: 3000 }] }] }
---
kind: Service
metadata: { name: counter }
spec: { ports: [{ port: 8080 }] }
---
kind: Role
metadata: { name: cook }`;

const LABELS = { menu: '1', tier: 'front' };

it.each([
  ['Service', { spec: { selector: LABELS, ports: [{ targetPort: 3000 }] } }],
  ['NetworkPolicy', { spec: { podSelector: { matchLabels: LABELS } } }],
  ['HorizontalPodAutoscaler', { spec: { scaleTargetRef: { name: 'lunch' } } }],
  ['HTTPRoute', { spec: { rules: [{ backendRefs: [{ name: 'counter', port: 8080 }] }] } }],
  ['RoleBinding', { roleRef: { name: 'cook' } }],
  [
    'Ingress',
    {
      spec: {
        rules: [
          {
            http: {
              paths: [{ backend: { service: { name: 'counter', port: { number: 8080 } } } }],
            },
          },
        ],
      },
    },
  ],
])("the skeleton of a %s refers to the user's own objects", async (kind, expected) => {
  for (const [text, sources] of [
    [`${LUNCH}\n---\n§`, SOURCES],
    [`§\n---\n${LUNCH}`, SOURCES],
    ['§', { ...SOURCES, texts: () => [LUNCH] }],
  ] as const) {
    const offered = await complete(text, () => sources);
    const manifest = filled(offered.find(({ label }) => label === kind)!.text);
    expect(parse(manifest)).toMatchObject(expected);
    expect(await apply(manifest, true)).toEqual([expect.stringContaining('(server dry run)')]);
  }
});

it.each([
  [`${POD}image: nginx:1.27§`, true],
  [`${POD}image: nginx:1.2§`, false],
  [`${POD}image: nginx:1.27§-alpine`, false],
  [`${POD}image§`, false],
  ['kind: PersistentVolumeClaim\nspec:\n  accessModes:\n    - ReadWriteOnce§', true],
  [`${SERVICE}selector: { app: db }\n  ports:\n  - targetPort: 5432§ # SQL`, true],
  ['kind: Service§', true],
  ['Service§', false],
])('nothing is left to complete in %j: %s', async (text, expected) => {
  const lines = text.replace('§', '').split('\n');
  const place = { line: lines.length - 1, column: text.split('\n').at(-1)!.indexOf('§') };
  const offered = await completeManifest(lines, place, schema, SOURCES);
  expect(isCompleted(lines.at(-1)!, place.column, offered)).toBe(expected);
});

it('reads only the nearby documents of a long file, each of them whole', async () => {
  const secret = (name: string) =>
    `kind: Secret\nmetadata: { name: ${name} }${'\n'.repeat(1500)}---\n`;
  const offered = await complete(
    `${secret('far')}${secret('near')}${POD}envFrom: [{ secretRef: { name: § } }]`,
  );
  expect(offered.map(({ label }) => label)).toEqual(['near', 'login']);
});

it('leads to every field of every kind, and inserts what a parser reads at that path', async () => {
  const seen = new Set<string>();
  const follow = async (
    text: string,
    path: readonly (string | number)[],
    type: JsonSchema['type'],
  ): Promise<void> => {
    for (const { label, result, field } of await complete(text)) {
      if (field && path.length > 0 && seen.has(field.id)) continue;
      const data: unknown = parse(result.replace('§', ''), { version: '1.1' });
      if (field) {
        seen.add(field.id);
        const { items } = field.schema;
        const below = [...path, label, ...(items ? [0] : [])];
        expect(data, result).toHaveProperty(below, null);
        await follow(result, below, (items ?? field.schema).type);
      } else
        expect(data, result).toHaveProperty([...path], type === 'string' ? label : parse(label));
    }
  };
  for (const { kind, version } of schemaKinds(schema)) {
    await follow(`apiVersion: ${version}\nkind: ${kind}\n§`, [], 'object');
    expect(seen.has(`${kind}.metadata`), kind).toBe(true);
  }
  expect(seen.size).toBeGreaterThan(1000);
});

it.each([
  ['a troubleshooting task', (isOn: boolean) => hideCauses('lesson', isOn)],
  ['a puzzle', (isOn: boolean) => hideCauses('puzzle', isOn)],
  ['an exam', (exam: boolean) => setSituations({ exam })],
  ['an unanswered prediction', (isOn: boolean) => setSituations({ openQuestion: isOn })],
])('offers only the names of fields in %s', async (_, turn) => {
  expect(valueSources()).toBeDefined();
  turn(true);
  onTestFinished(() => turn(false));
  for (const text of [
    `${POD}image: §`,
    `${SERVICE}type: §`,
    `${OTHER_FILE}\n---\n${SERVICE}selector:\n    §`,
  ])
    expect(await complete(text, valueSources)).toEqual([]);
  expect((await complete('§', valueSources)).map(({ label }) => label)).toEqual([
    'apiVersion',
    'kind',
    'metadata',
  ]);
});
