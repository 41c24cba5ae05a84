import { expect, it } from 'vitest';
import { KNOWN_OPERATORS } from './knownOperators.ts';
import { productsOf } from './productsOf.ts';

const of = (type: string, spec: unknown = {}, annotations: unknown = {}) => {
  const [apiVersion, kind] = type.split(' ');
  return productsOf({ apiVersion, kind, metadata: { name: 'db', annotations }, spec });
};

it('follows the settings that decide what an operator creates', () => {
  const spec = { enableSuperuserAccess: true, bootstrap: { initdb: { secret: { name: 'own' } } } };
  const { Secret } = of('postgresql.cnpg.io/v1 Cluster', spec)!;
  expect(Secret).toContain('db-superuser');
  expect(Secret).not.toContain('db-app');
  expect(of('external-secrets.io/v1 ExternalSecret')?.Secret).toEqual(['db']);
});

it('guesses only for the kinds of unknown operators that may run something', () => {
  expect(of('example.com/v1 Redis')?.isGuessed).toBe(true);
  expect(of('example.com/v1 BackupPolicy')).toEqual({ podLabels: [] });
  expect(of('example.com/v1 VaultSecret', { destination: { name: 'login' } })).toEqual({
    Secret: ['login'],
    podLabels: [],
  });
  expect(of('apps.example.com/v1 Deployment')).toBeUndefined();
  expect(of('v1 Secrets')).toBeUndefined();
});

it("reads cert-manager's annotation on a Gateway", () => {
  const type = 'gateway.networking.k8s.io/v1 Gateway';
  const spec = { listeners: [{}, { tls: { certificateRefs: [{ name: 'tls' }] } }] };
  expect(of(type, spec, { 'cert-manager.io/issuer': 'ca' })?.Secret).toEqual(['tls']);
  expect(of(type, spec, { 'kubernetes.io/tls-acme': 'false' })).toBeUndefined();
});

it('takes a spec of any shape for an empty one', () => {
  const types = Object.entries(KNOWN_OPERATORS).flatMap(([group, kinds]) =>
    [...Object.keys(kinds), 'constructor'].map((kind) => `${group}/v1 ${kind}`),
  );
  for (const type of [...types, 'example.com/v1 Redis'])
    for (const spec of [null, 'text', [1], { users: 1, nodeSets: [null], target: { name: 2 } }])
      expect(of(type, spec), type).toEqual(of(type));
});
