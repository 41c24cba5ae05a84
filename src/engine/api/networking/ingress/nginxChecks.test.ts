import { expect, it } from 'vitest';
import type { Ingress } from './fields.ts';
import { nginxError } from './nginxChecks.ts';

const PREFIX = 'nginx.ingress.kubernetes.io/';
const backend = { service: { name: 'web' } };

function ingress(name: string, paths: readonly (string | object)[], { host = '', ...own } = {}) {
  const all = paths.map((path) =>
    typeof path === 'string' ? { path, pathType: 'Prefix', backend } : path,
  );
  const rules = [{ host: 'idle.example.com' }, { host, http: { paths: all } }];
  return { metadata: { namespace: 'shop', name, ...own }, spec: { rules } } as Ingress;
}

const annotated = (name: string): object => ({ annotations: { [PREFIX + name]: 'true' } });
const HOST = { host: 'example.com' };
const first = ingress('blog', ['/old', '']);
const web = ingress('web', ['/new', '/']);

it.each<[string, Ingress, Ingress?]>([
  ['plain paths', ingress('web', ['/', '/a-b_c/v1.2'])],
  ['an expression', ingress('web', [{ path: '/a(.*)', pathType: 'ImplementationSpecific' }])],
  ['an Ingress without rules', { spec: {} }],
  ['a path that is taken on another host', web, ingress('blog', ['/'], HOST)],
  ['its own path', web, ingress('web', ['/'])],
  ['a canary', ingress('web', ['/'], annotated('canary')), first],
  ["a canary's path", web, ingress('blog', ['/'], annotated('canary'))],
  ['a path without a Service', ingress('web', [{ path: '/', backend: { resource: {} } }]), first],
  ['one that is being deleted', ingress('web', ['/('], { deletionTimestamp: '2026' } as object)],
])('admits %s', (_, own, other) => expect(nginxError(own, other ? [other] : [])).toBeUndefined());

it.each<[string, Ingress, Ingress?]>([
  [
    'ingress contains invalid paths: path /a(.*) cannot be used with pathType Prefix\npath b/ cannot be used with pathType Prefix',
    ingress('web', ['/a(.*)', '/fine', 'b/']),
  ],
  [
    `${PREFIX}server-snippet annotation cannot be used. Snippet directives are disabled by the Ingress administrator`,
    ingress('web', [], annotated('server-snippet')),
  ],
  ['host "_" and path "/" is already defined in ingress shop/blog', web, first],
  [
    'host "example.com" and path "/" is already defined in ingress shop/old',
    ingress('web', ['/'], HOST),
    ingress('old', ['/'], HOST),
  ],
])('refuses: %s', (why, own, other) => expect(nginxError(own, other ? [other] : [])).toBe(why));
