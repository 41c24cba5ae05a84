import { expect, it } from 'vitest';
import { designNotes } from './designNotes.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';

type Objects = Readonly<Record<string, string>>;

function notesOn(objects: Objects): readonly string[] {
  const read = Object.entries(objects).map(
    ([key, text]) => [key.replace('/', '/shop/'), readManifest(`{${text}}`)[0]!.value] as const,
  );
  return designNotes(new Map(read)).map(({ object, field }) => `${object} ${field.at(-1)}`);
}

const ingress = (path: string, more = '', pathType = 'Prefix'): string =>
  `spec: {${more} rules: [{http: {paths: [{path: "${path}", pathType: ${pathType}, backend: {service: {name: api}}}]}}]}`;
const rewriting = (target: string, spec: string): Objects => ({
  'Ingress/in': `metadata: {annotations: {nginx.ingress.kubernetes.io/rewrite-target: "${target}"}}, ${spec}`,
});
const database = (replicas: number, container = 'image: postgres:17', pod = ''): Objects => ({
  'StatefulSet/db': `spec: {replicas: ${replicas}, template: {spec: {${pod} containers: [{${container}}]}}}`,
});
const autoscaler = (name: string): Objects => ({
  'HorizontalPodAutoscaler/db': `spec: {maxReplicas: 3, scaleTargetRef: {kind: StatefulSet, name: ${name}}}`,
});
const fenced = (className: string, peer: string, app = 'api'): Objects => ({
  'Ingress/in': ingress('/', `ingressClassName: ${className},`),
  'Service/api': 'spec: {selector: {app: api}}',
  'NetworkPolicy/fence': `spec: {podSelector: {matchLabels: {app: ${app}}}, ingress: [{from: [${peer}]}]}`,
});
const FROM_NGINX = '{namespaceSelector: {matchLabels: {name: ingress-nginx}}}';

it.each([
  [
    'Ingress/shop/in nginx.ingress.kubernetes.io/rewrite-target',
    rewriting('/', ingress('/api/users')),
  ],
  ['StatefulSet/shop/db replicas', database(2)],
  ['StatefulSet/shop/db replicas', database(3, 'image: docker.io/library/mysql:8.4')],
  ['HorizontalPodAutoscaler/shop/db maxReplicas', { ...database(1), ...autoscaler('db') }],
  ['NetworkPolicy/shop/fence ingress', fenced('alb', FROM_NGINX)],
])('notes %s', (place, objects) => {
  expect(notesOn(objects)).toEqual([place]);
});

it.each(
  Object.entries({
    'a capture group': rewriting('/$2', ingress('/api(/|$)(.*)')),
    'one rewritten page': rewriting('/', ingress('/about', '', 'Exact')),
    'a target that is the path': rewriting('/', ingress('/')),
    'one database': { ...database(1), ...autoscaler('other') },
    'another image': database(2, 'image: acme/postgres-ha:17'),
    'a replica set of MongoDB': database(3, 'image: mongo:8, args: [--replSet, rs0]'),
    'a script': database(3, 'image: redis:7, command: [/start.sh]'),
    'an init container': database(3, 'image: mysql:8.4', 'initContainers: [{}],'),
    'a shared claim': database(2, undefined, 'volumes: [{persistentVolumeClaim: {}}],'),
    'a controller in the cluster': fenced('nginx', FROM_NGINX),
    'admitted addresses': fenced('alb', '{ipBlock: {cidr: 10.0.0.0/16}}'),
    'a policy of other Pods': fenced('alb', FROM_NGINX, 'db'),
    'fields of the wrong type': {
      'Ingress/in':
        'metadata: 1, spec: {ingressClassName: alb, rules: [null, {http: {paths: [1]}}]}',
      'NetworkPolicy/fence': 'spec: {podSelector: [], ingress: [{from: [null]}]}',
      'Deployment/db': 'spec: {replicas: a, template: {spec: {containers: [null], volumes: 1}}}',
    },
  }),
)('says nothing about %s', (_, objects) => {
  expect(notesOn(objects)).toEqual([]);
});
