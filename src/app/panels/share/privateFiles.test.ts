import { expect, it } from 'vitest';
import { isEnvFile, privateFiles } from './privateFiles.ts';

const leftOut = (files: Readonly<Record<string, string>>): readonly string[] => [
  ...privateFiles(new Map(Object.entries(files))),
];
const withText = (names: readonly string[], text = 'a') =>
  Object.fromEntries(names.map((name) => [name, text]));

it('knows env files by their names', () => {
  const names = [
    '.env',
    '.env.local',
    'app.env',
    'a/b/.env',
    'APP.ENV',
    '.env.bak',
    '.env-prod',
    '.envrc',
    'env',
    'env (1)',
    'env-2.bak',
  ];
  const others = ['envoy.yaml', 'env.yaml', 'a.env/b.yaml', 'environment', 'a.envoy'];
  expect([...names, ...others].filter(isEnvFile)).toEqual(names);
});

it('leaves out files that are named like secrets', () => {
  const names = [
    '.env',
    'db_password.txt',
    'DB-PASS',
    '.htpasswd',
    'secrets/db',
    'client_secret.json',
    'credentials',
    'github.token',
    'apikey.txt',
    'tls.key',
    'store.p12',
    '.npmrc',
    'db 비밀번호.txt',
  ];
  const others = ['compass.txt', 'secretary.csv', 'tokenizer.py', 'keys.md', 'tls.crt'];
  expect(leftOut(withText([...names, ...others]))).toEqual(names);
});

it('leaves out a manifest with such a name only if it has a Secret', () => {
  const files = {
    'secret.yaml': 'apiVersion: v1\nkind: Secret',
    'secret-pod.yaml': 'apiVersion: v1\nkind: Pod',
    'secrets-demo/compose.yaml': 'services:\n  a: {}',
    'secrets-demo/kustomization.yaml': 'resources: []',
  };
  expect(leftOut(files)).toEqual(['secret.yaml']);
});

it('leaves out a private key, but not a certificate', () => {
  const files = {
    'a.pem': '-----BEGIN RSA PRIVATE KEY-----',
    config: 'users:\n- user:\n    client-key-data: YQ==',
    'b.pem': '-----BEGIN CERTIFICATE-----',
  };
  expect(leftOut(files)).toEqual(['a.pem', 'config']);
});

it.each([
  ['compose.yaml', 'secrets: {s: {file: ./a}, t: {file: ../b}}', ['app/a', 'b']],
  ['compose.yaml', 'secrets: {s: {file: "${FILE:-a}"}, t: {environment: b}}', ['app/a']],
  ['compose.yaml', 'secrets: {s: {file: C:\\app\\a}}', ['app/a', 'a']],
  ['compose.yaml', 'services: {s: {env_file: a}, t: {env_file: [{path: b}]}}', ['app/a', 'app/b']],
  ['compose.yaml', 'x-s: &s {env_file: [b]}\nservices: {s: {<<: *s}}', ['app/b']],
  ['compose.yaml', 'configs: {s: {file: a}}\nsecrets:', []],
  ['compose.yaml', 'secrets: *missing', []],
  ['kustomization.yaml', 'secretGenerator: [{files: [key=a], envs: [b]}]', ['app/a', 'app/b']],
  ['Kustomization', 'secretGenerator: [{env: a}]\nconfigMapGenerator: [{files: [b]}]', ['app/a']],
])('leaves out the files that %s names in %j', (name, text, expected) => {
  const files = { [`app/${name}`]: text, ...withText(['app/a', 'app/b', 'a', 'b']) };
  expect(leftOut(files)).toEqual(expected);
});
