import { expect, it } from 'vitest';
import { openCluster } from '../../library/openCluster.ts';
import { checkManifests } from './checkManifests.ts';
import { reportText } from './reportText.ts';
import { withImageFlag } from './withImageFlag.ts';

function check(...texts: readonly string[]) {
  const files = texts.map((text, i) => ({ name: `${i}.yaml`, text }));
  return checkManifests(openCluster({ controlPlanes: 1, nodes: 1 }), files, {
    ms: 60_000,
    namespace: 'default',
  });
}

const object = (version: string, kind: string, name: string, rest = ''): string =>
  `apiVersion: ${version}\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}\n`;
const podSpec = (more = '', container = ''): string =>
  `spec: {${more} containers: [{name: c, image: nginx, ${container}}]}`;
const deployment = (name: string, spec = podSpec()): string =>
  object(
    'apps/v1',
    'Deployment',
    name,
    `spec: {selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, ${spec}}}`,
  );
const service = (name: string): string =>
  object('v1', 'Service', name, `spec: {selector: {app: ${name}}, ports: [{port: 80}]}`);
const inShop = (text: string): string => text.replace('metadata: {', '$&namespace: shop, ');
const claim = (name: string): string =>
  object(
    'v1',
    'PersistentVolumeClaim',
    name,
    "spec: {storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}",
  );
const SHOP = object('v1', 'Namespace', 'shop');

it('names the order, and does not blame the Service', async () => {
  const report = await check(inShop(deployment('web')), SHOP, inShop(service('web')));
  expect(report).toMatchObject({ ok: false, problems: [] });
  expect(reportText(report)).toMatch(/^0.yaml:1: Hint: The order .* Namespace shop .* 1.yaml:1/m);
});

it('does not call a CronJob ok if its first run will fail', async () => {
  const pod = podSpec('restartPolicy: Never,', 'envFrom: [{configMapRef: {name: absent}}]');
  const spec = `spec: {schedule: 0 2 1 6 *, jobTemplate: {spec: {template: {${pod}}}}}`;
  const report = await check(object('batch/v1', 'CronJob', 'nightly', spec));
  expect(reportText(report)).toMatch(/^WARN +CronJob.*config-missing/ms);
});

it("[KC91] gives the editor's advice beside kubectl's message", async () => {
  const spec = 'spec:\n  containers:\n  - name: web\n      image: nginx';
  const text = reportText(await check(object('v1', 'Pod', 'web', spec), 'metadata:\n\tname: a'));
  expect(text).toContain('1.yaml:2: Hint: The indentation contains tabs');
  expect(text).toContain('mapping values are not allowed in this context');
  expect(text).toContain('0.yaml:7: Hint: Move “image” 2 spaces to the left');
});

it('[KC91] names what came with a paste, and prints an edit that is too long to describe', async () => {
  const secret = object('v1', 'Secret', 'a');
  const steps =
    'spec:\n  containers:\n  - name: a\n    image: a\n       tty: true\n        stdin: true\n         stdinOnce: true\n          workingDir: /a';
  const { hints } = await check(
    `yamlCopy code${secret}`,
    `$ cat a.yaml\n${secret}`,
    `${secret}...\ntype: Opaque\n`,
    object('v1', 'Pod', 'a', 'spec:\n  # ...'),
    object('v1', 'Pod', 'b', steps),
  );
  expect(hints.map(({ line, sentence }) => `${line} ${sentence}`)).toEqual(
    [
      /^1 .* from a chat/,
      /^1 .* from a shell/,
      /^5 .* end the document/,
      /^5 This is an excerpt/,
      /^8 .* Write:\n {4}tty: true\n {4}stdin: true\n/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
});

it('names `metadata.name` if it is missing or empty', async () => {
  const forms = ['', 'metadata: {labels: {a: b}}', 'metadata:\n  name:', 'metadata: {name: ""}'];
  const { hints } = await check(...forms.map((form) => `apiVersion: v1\nkind: Secret\n${form}\n`));
  expect(hints.map(({ sentence }) => sentence)).toEqual(
    forms.map(() => expect.stringContaining('“metadata.name”')),
  );
});

it('gives one hint for each cause', async () => {
  const definition =
    'spec: {group: a.io, scope: Cluster, names: {kind: Site, plural: sites}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}';
  const { hints } = await check(
    inShop(deployment('web')),
    inShop(service('web')),
    deployment('api', podSpec('', 'workingDir: /tmp')),
    deployment('api'),
    `${object('v1', 'Pod', 'a', podSpec('serviceAccountName: robot,'))}---\n${object('v1', 'ServiceAccount', 'robot')}`,
    object('a.io/v1', 'Site', 'a'),
    object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'sites.a.io', definition),
    object('v2', 'Namespace', 'blog'),
    object('v1', 'ConfigMap', 'a, namespace: blog'),
  );
  expect(hints.map(({ sentence }) => sentence)).toEqual(
    [
      /apiVersion for Namespace is v1/,
      /-n shop/,
      /twice: at 2.yaml:1 and at 3.yaml:1/,
      /robot .* 4.yaml:6. Move/,
      /order .* 6.yaml:1/,
      /blog .* error at 7.yaml/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
});

const NEEDED = [
  deployment('web'),
  service('api'),
  claim('data'),
  ...['ConfigMap', 'ServiceAccount', 'PersistentVolume'].map((kind) => object('v1', kind, 'own')),
  object('networking.k8s.io/v1', 'IngressClass', 'own'),
  object('scheduling.k8s.io/v1', 'PriorityClass', 'own'),
  object('rbac.authorization.k8s.io/v1', 'RoleBinding', 'own'),
];
const USERS = [
  service('web'),
  claim('static'),
  object(
    'autoscaling/v1',
    'HorizontalPodAutoscaler',
    'web',
    'spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}',
  ),
  object(
    'networking.k8s.io/v1',
    'Ingress',
    'api',
    'spec: {ingressClassName: own, defaultBackend: {service: {name: api, port: {number: 80}}}}',
  ),
  deployment('config', podSpec('', 'envFrom: [{configMapRef: {name: own}}]')),
  deployment('disk', podSpec('volumes: [{name: d, persistentVolumeClaim: {claimName: data}}],')),
  deployment('account', podSpec('serviceAccountName: own,')),
  deployment('urgent', podSpec('priorityClassName: own,')),
  deployment('caller', podSpec('', "command: [sh, -c, 'curl http://api']")),
  deployment(
    'lister',
    'spec: {containers: [{name: c, image: bitnami/kubectl, command: [kubectl, get, pods]}]}',
  ),
];

it('reports what is missing for another reason than a rejection', async () => {
  const others = [deployment('other'), service('other'), object('v1', 'ConfigMap', 'other')];
  const { problems } = await check(...others.map((text) => `${text}wrong: 1`), ...USERS);
  expect(new Set(problems.map(({ file }) => file)).size).toBe(USERS.length);
});

it.each<readonly [string, (text: string) => string]>([
  ['an unknown field', (text) => `${text}wrong: 1`],
  ['an old version', (text) => text.replace('v1', 'v1beta1')],
  ['a mistyped kind', (text) => text.replace(/kind: \w+/, (kind) => kind.toLowerCase())],
  ['invalid YAML', (text) => `${text}\ta: [`],
  ['an earlier document', (text) => `a: [\n---\n${text}`],
])('blames no object for one that is rejected because of %s', async (_, broken) => {
  const report = await check(...NEEDED.map(broken), ...USERS);
  expect(report).toMatchObject({ ok: false, problems: [], notCalled: [] });
  expect(report.workloads[0]!.waitsFor).toContain('the error at 3.yaml');
});

it('hints at the project of an unknown kind, and at a design that cannot work', async () => {
  const caches = deployment('cache')
    .replace('nginx', 'redis')
    .replace('spec: {', '$&replicas: 2, ');
  const monitor = object('monitoring.coreos.com/v1', 'ServiceMonitor', 'cache');
  const { hints, problems } = await check(monitor, caches);
  expect(
    hints.map(({ file, line, sentence }) => `${file}:${line} ${sentence.split(',')[0]}`),
  ).toEqual([
    '0.yaml:1 ServiceMonitor belongs to Prometheus Operator',
    '1.yaml:4 Each replica of cache is a separate database',
  ]);
  expect(problems).toEqual([]);
});

it('names the flag with which a cloud’s nodes pull an image', async () => {
  const image = '111122223333.dkr.ecr.ap-northeast-2.amazonaws.com/shop/orders-api:2027.01.05';
  const report = await check(deployment('api').replace('nginx', image));
  expect(withImageFlag(reportText(report))).toContain(
    `To assume EKS, run with --image '${image} pull=node' [image-not-found]`,
  );
});
