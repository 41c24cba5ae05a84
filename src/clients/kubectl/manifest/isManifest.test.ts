import { expect, it } from 'vitest';
import { isManifest } from './isManifest.ts';

const POD = 'apiVersion: v1\nkind: Pod\n';

it.each([
  ['web.yaml', '', true],
  ['web.json', '{', true],
  ['pod', POD, true],
  ['values.yaml', POD, true],
  ['settings.yaml', 'apiVersion: v1\nkind: ConfigMap\n', true],
  ['shop/templates/plain.yaml', POD, true],
  ['shop/values.yaml', 'replicas: 1\n', false],
  ['prod-values.yml', '', false],
  ['values.prod.yaml', '', false],
  ['shop/Chart.yaml', 'apiVersion: v2\nname: shop\n', false],
  ['shop/templates/pod.yaml', `${POD}metadata: {{ .Values.m }}\n`, false],
  ['kustomization.yaml', 'resources: []\n', false],
  ['config.yaml', 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n', false],
  ['admin.yaml', 'apiVersion: v1\nkind: Config\nclusters: []\n', false],
  ['half-typed.yaml', 'apiVersion: v1\nkind: Config', true],
  ['setup.sh', `kubectl apply -f - <<E\n${POD}E\n`, false],
  ['Dockerfile', 'FROM nginx\n', false],
])('%s with %j is a manifest: %s', (name, text, expected) => {
  expect(isManifest({ name, text })).toBe(expected);
});
