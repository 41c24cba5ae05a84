import { expect, it } from 'vitest';
import { openCluster } from '../../library/openCluster.ts';
import { checkManifests } from './checkManifests.ts';
import { reportText } from './reportText.ts';
import { withImageFlag } from './withImageFlag.ts';

const open = () => openCluster({ controlPlanes: 1, nodes: 1 });

function check(texts: readonly string[], opened = open(), namespace = 'default') {
  const files = texts.map((text, i) => ({ name: `${i}.yaml`, text }));
  return checkManifests(opened, files, { ms: 60_000, namespace });
}

const object = (kind: string, name: string, rest = '', version = 'v1'): string =>
  `apiVersion: ${version}\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}\n`;
const pod = (name: string, container: string, more = '', app = name): string =>
  object(
    'Pod',
    `${name}, labels: {app: ${app}}`,
    `spec: {containers: [{name: ${name}, ${container}}], ${more}}`,
  );
const service = (name: string, more = ''): string =>
  object(
    'Service',
    name,
    `spec: {selector: {app: ${name}}, ports: [{port: 8080, targetPort: 8080}], ${more}}`,
  );
const declaring = (image: string, port = 80): string =>
  `image: ${image}, ports: [{containerPort: ${port}}]`;
const ingress = (name: string, annotation: string, spec: string): string =>
  object(
    'Ingress',
    `${name}, annotations: {${annotation}}`,
    `spec: {${spec}}`,
    'networking.k8s.io/v1',
  );
const BACKEND = '{service: {name: web, port: {number: 8080}}}';
const STORAGE = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}';

it('says that a program listens on a port only if that is known', async () => {
  const opened = open();
  await opened.cluster.describeImage('acme/described', 'listen=80');
  const report = await check(
    [
      ...['own', 'described', 'known', 'mixed', 'proxy'].map((name) => service(name)),
      service('headless', 'clusterIP: None'),
      pod('own', declaring('acme/own')),
      pod('described', declaring('acme/described')),
      pod('known', declaring('nginx')),
      pod('mixed', declaring('acme/own', 8080)),
      pod('stray', declaring('acme/own'), '', 'mixed'),
      pod('headless', declaring('acme/own')),
      pod('caller', 'image: acme/own, env: [{name: API_URL, value: "http://headless:8080"}]'),
      object(
        'ConfigMap',
        'site',
        'data: {default.conf: "server { listen 8080; location / { proxy_pass http://127.0.0.1:3000; } }"}',
      ),
      pod(
        'proxy',
        `image: nginx, volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]}, {name: app, ${declaring('acme/own')}`,
        'volumes: [{name: site, configMap: {name: site}}]',
      ),
    ],
    opened,
  );
  const text = withImageFlag(reportText(report));
  for (const part of [
    'but own declares 80. One of the two is wrong',
    'but described listens on 80. [',
    'but known listens on 80. [',
    'where stray declares 80, not 8080. If that is right',
    'caller calls port 8080 of headless, but headless declares 80. One of',
    'proxy forwards / to port 3000, but app declares 80. One of',
    'port 80 (assumed, in a Pod that declares that port); the flag --image',
    'is called (in a Pod that declares no port)',
  ])
    expect(text).toContain(part);
});

it('reports a rewrite-target whose groups a path does not capture', async () => {
  const wrong = [
    ['/$2', '/api'],
    ['/$2', '/api/(.*)'],
    ['/$2', '/api(?:/|$)(.*)'],
    ['/$1', '/a[(]'],
  ];
  const right = [
    ['/$2', '/api(/|$)(.*)'],
    ['/$1$2', '/api/(.*)'],
    ['/', '/api'],
    ['/$1', '/home$'],
    ['/$2', '/api', 'other'],
  ];
  const opened = open();
  await opened.cluster.kubectl('minikube addons enable ingress');
  const ingresses = [...wrong, ...right].map(([target, path, className = 'nginx'], i) =>
    ingress(
      `site-${i}`,
      `nginx.ingress.kubernetes.io/rewrite-target: ${target}`,
      `ingressClassName: ${className}, rules: [{host: site-${i}.test, http: {paths: [{path: '${path}', pathType: ImplementationSpecific, backend: ${BACKEND}}]}}]`,
    ),
  );
  const { problems } = await check(
    [...ingresses, service('web'), pod('web', 'image: acme/own')],
    opened,
  );
  const found = problems.filter(({ id }) => id === 'ingress-rewrites-path');
  expect(found.map(({ file }) => file)).toEqual(wrong.map((_, i) => `${i}.yaml`));
  expect(found[0]!.sentence).toContain('uses $2, but the path /api has no such capture group');
});

it('reports a Pod that would fit no node even with its claim', async () => {
  const volumes = 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]';
  const { problems } = await check([
    object('PersistentVolumeClaim', 'data', `spec: {storageClassName: nfs, ${STORAGE}}`),
    pod('picky', 'image: nginx', `${volumes}, nodeSelector: {gpu: large}`),
    pod('plain', 'image: nginx', `${volumes}, nodeSelector: {kubernetes.io/os: linux}`),
  ]);
  expect(problems.map(({ file, sentence }) => `${file} ${sentence}`).sort()).toEqual([
    '0.yaml There is no StorageClass nfs.',
    '1.yaml No node is labeled gpu=large.',
  ]);
});

it('places invalid base64 at its value, in a new object and in a changed one', async () => {
  const values = '\n  good: YQ==\n  bad: my-password';
  const { objects } = await check([
    object('Secret', 'a', `data:${values}`),
    object('ConfigMap', 'a', `data: {plain: a-b}\nbinaryData:${values}`),
    object('Secret', 'a'),
    object('Secret', 'a', `data:${values}`),
  ]);
  expect(objects.map(({ line }) => line)).toEqual([6, 7, 1, 6]);
  expect(objects[0]!.message).toContain('cannot be handled as a Secret: illegal base64 data');
});

it('does not advise -n for one of several namespaces', async () => {
  const names = ['shop', 'blog'];
  const files = names.map((name) => object('ConfigMap', `a, namespace: ${name}`));
  const hint = { sentence: expect.stringContaining('Add a Namespace at the top of this file') };
  expect((await check(files)).hints).toMatchObject([hint, hint]);
  expect((await check(files, open(), 'blog')).hints).toMatchObject([hint]);
  const advised = names.map((name, i) => `${object('Namespace', name)}---\n${files[i]}`);
  expect(await check(advised)).toMatchObject({ ok: true, hints: [] });
});

it('warns of the class annotation only without ingressClassName', async () => {
  const { objects } = await check(
    ['', 'ingressClassName: nginx'].map((more, i) =>
      ingress(
        `site-${i}`,
        'kubernetes.io/ingress.class: nginx',
        `defaultBackend: ${BACKEND}, ${more}`,
      ),
    ),
  );
  expect(objects.map(({ warnings }) => warnings.length)).toEqual([1, 0]);
});

it('shows the lack of metrics-server in the HPA', async () => {
  const { problems } = await check([
    object(
      'Deployment',
      'web',
      'spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}}',
      'apps/v1',
    ),
    object(
      'HorizontalPodAutoscaler',
      'web',
      'spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}',
      'autoscaling/v2',
    ),
  ]);
  expect(problems.find(({ id }) => id === 'hpa-no-metrics-server')?.symptom).toBe(
    'kubectl describe horizontalpodautoscaler/web',
  );
});
