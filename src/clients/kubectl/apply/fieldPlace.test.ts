import { expect, it } from 'vitest';
import type { FieldPath } from '../../../protocol/problems.ts';
import { fieldPlace } from './fieldPlace.ts';

const TEXT = `# two Services
apiVersion: v1
kind: Service
metadata: {name: api, namespace: shop}
spec:
  selector: &labels {app: apii}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Service
    metadata:
      name: api
    spec:
      ports:
        - port: 80 # http
          name: web

      # more
      type: NodePort
`;

function marked(text: string, key: string, path: FieldPath, namespace?: string): string {
  const p = fieldPlace(text, key, path, namespace)!;
  const words = text.split(/\r?\n/)[p.line - 1]!.slice(p.column - 1, p.endColumn - 1);
  return `${p.line}-${p.endLine} ${words}${p.exact ? '' : ' (around)'}`;
}

it.each<[string, FieldPath, string]>([
  ['shop', ['spec', 'selector', 'app'], '6-6 app: apii'],
  ['shop', ['spec', 'ports', 0, 'targetPort'], '7-7 targetPort: 8080'],
  ['shop', ['spec', 'type'], '5-7 spec (around)'],
  ['shop', ['status'], '4-4 name: api (around)'],
  ['shop', [], '4-4 name: api'],
  ['default', ['spec', 'ports', 0, 'port'], '18-18 port: 80'],
  ['default', ['spec', 'ports'], '17-19 ports'],
  ['default', ['spec', 'ports', 1], '17-19 ports (around)'],
])('finds in the Service of %s the field %j', (namespace, path, expected) => {
  const key = `Service/${namespace}/api`;
  expect(marked(TEXT, key, path)).toBe(expected);
  expect(marked(TEXT.replaceAll('\n', '\r\n'), key, path)).toBe(expected);
});

it('puts objects without a namespace into the given one', () => {
  expect(marked(TEXT, 'Service/dev/api', ['spec', 'type'], 'dev')).toBe('22-22 type: NodePort');
  expect(fieldPlace(TEXT, 'Service/dev/api', [])).toBeUndefined();
});

it('reads JSON', () => {
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { k: 'v' } };
  const text = JSON.stringify(object, null, 2);
  expect(marked(text, 'ConfigMap/default/a', ['data', 'k'])).toBe('8-8 "k": "v"');
});
