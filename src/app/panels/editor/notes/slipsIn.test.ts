import { expect, it } from 'vitest';
import { adviceFor } from './advice.ts';

const POD = `apiVersion: v1
kind: Pod # the kind
metadata:
  name: web
  labels: { Name: web }
spec:
  restartPolicy: Always
  containers:
    - name: web
      image: nginx:1.27
      imagePullPolicy: IfNotPresent
      ports: [{ containerPort: 80, protocol: "TCP" }]
`;
const head = (apiVersion: string, kind: string) => `apiVersion: ${apiVersion}\nkind: ${kind}\n`;
const fixes = (text: string) => adviceFor(text).map((advice) => advice.fixed);

it.each([
  ['Pod', 'pod'],
  ['Pod', 'Pods'],
  ['kind:', 'Kind:'],
  ['apiVersion', 'apiversion'],
  ['v1', 'V1'],
  ['v1', 'apps/v1'],
  ['metadata', 'metdata'],
  ['containers', 'container'],
  ['containerPort', 'containerport'],
  ['containerPort', 'container_port'],
  ['image:', 'imgae:'],
  ['Always', 'always'],
  ['IfNotPresent', 'IfNotPresnt'],
  ['TCP', 'tcp'],
])('restores %s from %s and changes nothing else', (right, wrong) => {
  const typed = POD.replace(right, wrong);
  expect(fixes(typed)).toEqual([POD]);
  const third = (text: string) => `${POD}---\n${POD}---\n${text}`.replaceAll('\n', '\r\n');
  expect(fixes(third(typed))).toEqual([third(POD)]);
});

it.each([
  ['v1', 'Deployment', 'apps/v1'],
  ['extensions/v1beta1', 'Ingress', 'networking.k8s.io/v1'],
  ['networking.k8.io/v1', 'Ingress', 'networking.k8s.io/v1'],
  ['batch/v1beta1', 'CronJob', 'batch/v1'],
])('replaces %s of a %s by %s', (typed, kind, meant) => {
  expect(adviceFor(head(typed, kind))).toEqual([
    { code: 'apiVersion', line: 1, params: { typed, meant, kind }, fixed: head(meant, kind) },
  ]);
});

it.each([
  ['extensions/v1beta1', 'Deployment'],
  ['extensions/v1beta1', 'DaemonSet'],
  ['extensions/v1beta1', 'ReplicaSet'],
  ['apps/v1beta1', 'StatefulSet'],
])('adds the selector that %s did not require of a %s', (old, kind) => {
  const file = (version: string, spec: string) =>
    `${POD}---\n${head(version, kind)}spec: # mine\n${spec}---\n${POD}`;
  const template = '  template:\n    metadata:\n      labels: { app: web }\n';
  const selector = '  selector:\n    matchLabels:\n      app: web\n';
  expect(fixes(file(old, template))).toEqual([file('apps/v1', template + selector)]);
  for (const kept of [selector.replace('web', 'own') + template, '  template: {}\n'])
    expect(fixes(file(old, kept))).toEqual([file('apps/v1', kept)]);
});

it('finds the slips below a mistyped kind and field, each at its line', () => {
  const typed = POD.replace('Pod', 'pod').replace('spec', 'Spec').replace('TCP', 'Tcp');
  const found = adviceFor(typed).map(({ line, params }) => `${line} ${params['meant']}`);
  expect(found).toEqual(['2 Pod', '6 spec', '12 TCP']);
});

it.each([
  ['a correct manifest', POD],
  ['an unknown kind', head('v1', 'Widget')],
  ['a custom resource with the name of a built-in kind', head('serving.knative.dev/v1', 'Service')],
  ['a custom resource with a similar name', head('example.com/v1', 'Pot')],
  ['another served version', `${head('autoscaling/v1', 'HorizontalPodAutoscaler')}spec: {}`],
  ['an unrelated field', POD.replace('restartPolicy', 'policy')],
  ['a field of another shape', POD.replace(/ports: .*/, 'port: 80')],
  ['a field that is there already', POD.replace('imagePullPolicy', 'images')],
  ['an unrelated value', POD.replace('Always', 'Sometimes')],
  ['a value between two others', POD.replace('TCP', 'TDP')],
])('suggests nothing for %s', (_, text) => {
  expect(adviceFor(text)).toEqual([]);
});

it('finds no slip in the templates', () => {
  const templates = import.meta.glob<string>('../../../../scenarios/templates/*.yaml', {
    query: '?raw',
    import: 'default',
    eager: true,
  });
  const advice = Object.values(templates).flatMap(adviceFor);
  expect(new Set(advice.map(({ code }) => code))).toEqual(new Set(['shell']));
});
