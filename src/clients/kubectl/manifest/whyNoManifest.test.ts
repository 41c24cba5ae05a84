import { expect, it } from 'vitest';
import { whyNoManifest } from './whyNoManifest.ts';

const POD = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n';
const KIND = 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n';
const why = (name: string, text: string) =>
  whyNoManifest({ name, text }, [name, 'shop/Chart.yaml']);

it.each([
  ['stack.yml', 'services:\n  web: {image: nginx}\n', 'compose'],
  ['kustomization.yaml', 'resources: []', 'kustomization'],
  ['shop/Chart.yaml', 'apiVersion: v2\nname: shop', 'chart'],
  ['shop/prod.yaml', 'replicas: 2', 'chart'],
  ['shop/templates/pod.yaml', POD, 'chart'],
  ['templates/pod.yaml', `${POD}spec: {{ .Values.spec }}`, 'chart'],
  ['cluster.yaml', KIND, 'other'],
  ['eks.yaml', 'apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\nmetadata: {name: a}', 'other'],
  ['values.yaml', 'kind: DaemonSet\nextra:\n- apiVersion: v1\n  kind: Pod', 'other'],
  ['ci.yml', 'on: push\njobs:\n  run: |\n    apiVersion: v1\n    kind: Pod', 'other'],
  ['grafana.yaml', 'apiVersion: 1\ndatasources: []', 'other'],
  ['patch.yaml', '- {op: remove, path: /spec}', 'other'],
  ['tsconfig.json', '{\n// a: b: c\n"a": 1 }', 'other'],
  ['README.md', POD, 'other'],
])('skips %s', (name, text, reason) => {
  expect(why(name, text)).toBe(reason);
});

it.each([
  ['a.yaml', 'apiversion: v1\nKind: Pod'],
  ['a.yaml', 'apiVersion:v1\nkind:Pod'],
  ['a.yaml', 'metadata: {name: a}\nspec: {}'],
  ['a.yaml', '- apiVersion: v1\n  kind: Pod'],
  ['a.yaml', 'a: ['],
  ['a.yaml', `${KIND}---\n${POD}`],
  ['a.yaml', `${POD.replace('Pod', 'Config')}data: {}`],
  ['a.json', '{"kind": "Pod"'],
  ['app-values.yaml', 'kind: ConfigMap\nmetadata: {name: a}'],
  ['shop/namespace.yaml', POD],
  ['templates/alerts.yaml', `${POD}data: {text: '{{ $labels.pod }}'}`],
])('leaves %s with %j to kubectl', (name, text) => {
  expect(why(name, text)).toBeUndefined();
});
