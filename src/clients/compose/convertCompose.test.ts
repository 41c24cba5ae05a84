import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readManifest } from '../../engine/kubectl/manifest/readManifest.ts';
import { listAt } from '../kubectl/print/read.ts';
import { converted, withFields } from '../../tooling/testing/composeCases.ts';
import { isCompose } from '../kubectl/manifest/isCompose.ts';
import { manifestText } from './write/manifestText.ts';

const SHOP = `services:
  web:
    image: nginx:1.27
    ports: ["8080:80"]
    volumes:
      - ./site:/usr/share/nginx/html
  api:
    build: ./api
    environment:
      DB_HOST: db
    depends_on: [db]
  db:
    image: postgres:16
    volumes:
      - pgdata:/var/lib/postgresql/data
volumes:
  pgdata:
`;

it('ties each service to its objects, and names what is left out at its line', () => {
  const { byKey, said, services, objects, manifests } = converted(SHOP);
  expect(byKey).toMatchObject({
    'Service/web': { spec: { type: 'NodePort', ports: [{ port: 80 }] } },
    'Service/api': { spec: { clusterIP: 'None' } },
    'Service/db': { spec: { selector: { app: 'db' }, ports: [{ port: 5432 }] } },
    'Deployment/db': { spec: { strategy: { type: 'Recreate' } } },
  });
  expect(said).toEqual([
    '4 Published ports become node ports,',
    '6 A bind mount is left out:',
    '8 build is left out:',
    '11 depends_on is left out:',
  ]);
  const claim = [15, 17].map((line) => ({ line, endLine: line }));
  expect(services[2]).toEqual({
    name: 'db',
    line: 12,
    endLine: 15,
    ties: [
      { object: 4, from: [] },
      { object: 5, from: [] },
      { object: 6, from: claim },
    ],
  });
  const lines = manifests.split('\n');
  expect(objects.map((o) => [lines[o.line], lines[o.endLine]])).toEqual(
    objects.map((o, i) => [`kind: ${o.kind}`, i < 6 ? '---' : '']),
  );
});

it('recognises Compose files only', () => {
  const texts = [
    SHOP,
    '\uFEFFservices: {web: {image: nginx}}',
    '{\n "name": "a",\n "services": {}}',
  ];
  const others = [
    'kind: Pod\nservices:\n  a: 1',
    'services:\n  - docker:dind',
    'spec:\n  services:\n    a: 1',
  ];
  expect([texts.map(isCompose), others.filter(isCompose)]).toEqual([[true, true, true], []]);
});

describe('variables', () => {
  it('are interpolated from the shell and from .env', () => {
    const { env, said } = converted(
      withFields(
        'environment:',
        '  - A=$SHELL_WINS ${FILE} ${NONE:-${FILE}} ${EMPTY:-x}${EMPTY-y}${FILE:+z}',
        '  - B=$$HOME $$(DATE) $ ${UNSET}',
        '  - FILE',
        '  - ABSENT',
      ),
      { '.env': 'SHELL_WINS=no\r\nexport FILE="f" # note\r\nEMPTY=\r\n' },
      { variables: { SHELL_WINS: 'yes' } },
    );
    expect(env('a')).toEqual({ A: 'yes f f xz', B: '$HOME $$(DATE) $ ', FILE: 'f' });
    expect(said).toEqual(['6 UNSET has no value.', '8 ABSENT has no value.']);
  });

  it('are texts as Compose reads them', () => {
    const { env } = converted(
      withFields(
        'environment: {A: 1.10, B: no, C: True, D: 22:22, E: "", F: 12345678901234567890}',
      ),
    );
    expect(env('a')).toEqual({
      A: '1.1',
      B: 'no',
      C: 'true',
      D: '22:22',
      E: '',
      F: '12345678901234567890',
    });
  });

  it('of an env_file become a ConfigMap, and files outside of the folder are not read', () => {
    const { byKey, container, said } = converted(
      withFields('env_file: [./app.env, ../app.env, /app.env]'),
      {
        'app.env': `K=a b # c\nL="x\\ny $K"\nM='$K\nb'\n`,
      },
    );
    expect(byKey['ConfigMap/app-env']).toMatchObject({
      data: { K: 'a b', L: 'x\ny a b', M: '$K\nb' },
    });
    expect(container('a')['envFrom']).toEqual([{ configMapRef: { name: 'app-env' } }]);
    expect(said).toEqual(['4 ../app.env was not found,', '4 /app.env was not found,']);
  });
});

it('makes names valid, and changes the hosts that name them', () => {
  const { byKey, env, container, said } = converted(`services:
  my_db: {image: example/db, container_name: store}
  my-db: {image: example/other}
  app:
    image: example/app
    command: psql -h my_db
    environment:
      URL: postgres://my_db:pw@my_db:5433/x
      DB_HOST: store
      CONNECTION_USER: my_db`);
  expect(env('app')).toEqual({
    URL: 'postgres://my_db:pw@my-db-2:5433/x',
    DB_HOST: 'my-db-2',
    CONNECTION_USER: 'my_db',
  });
  expect(container('app')['args']).toEqual(['psql', '-h', 'my-db-2']);
  expect(byKey['Service/my-db-2']).toMatchObject({ spec: { ports: [{ port: 5433 }] } });
  expect(said).toEqual([
    '2 The name my_db becomes my-db-2,',
    '2 Other Pods cannot reach it as store:',
    '6 The host name my_db is changed to my-db-2,',
    '8 The host name my_db is changed to my-db-2,',
    '9 The host name store is changed to my-db-2,',
    '10 my_db is left unchanged.',
  ]);
});

it('opens only published ports on the nodes', () => {
  const { byKey } = converted(
    withFields(
      'ports: ["8000-8001:80-81", "127.0.0.1:9229:9229", {target: 53, protocol: udp}]',
      'expose: [80, 7]',
    ),
  );
  const ports = (key: string) => listAt(byKey[key], 'spec.ports').map((p) => p['name']);
  expect(ports('Service/a')).toEqual(['tcp-80', 'tcp-81', 'tcp-9229', 'udp-53', 'tcp-7']);
  expect(ports('Service/a-published')).toEqual(['tcp-80', 'tcp-81', 'udp-53']);
});

it('converts commands, health checks, replicas, limits and secrets', () => {
  const { byKey, container, said } = converted(
    `${withFields(
      `entrypoint: sh -c 'echo "a b"' && more`,
      'healthcheck: {test: curl http://a/, interval: 1m30s, retries: 5}',
      'deploy: {replicas: 3, resources: {limits: {cpus: "0.5", memory: 1.5g}, reservations: {cpus: 0.25, memory: 64M}}}',
      'user: "1000:0"',
      'secrets: [token]',
    )}\nsecrets:\n  token: {file: keys/token.txt}`,
    { 'keys/token.txt': 'abc\n' },
  );
  expect(container('a')).toMatchObject({
    command: ['sh', '-c', 'echo "a b"'],
    readinessProbe: {
      exec: { command: ['sh', '-c', 'curl http://localhost/'] },
      periodSeconds: 90,
      timeoutSeconds: 30,
      failureThreshold: 5,
    },
    resources: {
      requests: { cpu: '250m', memory: '64Mi' },
      limits: { cpu: '500m', memory: '1536Mi' },
    },
    securityContext: { runAsUser: 1000, runAsGroup: 0 },
    volumeMounts: [{ mountPath: '/run/secrets/token', subPath: 'token' }],
  });
  expect(byKey).toMatchObject({
    'Deployment/a': { spec: { replicas: 3 } },
    'Secret/token': { stringData: { token: 'abc\n' } },
  });
  expect(said).toEqual([
    '4 && more is left out,',
    '5 The health check connects to localhost instead of a:',
  ]);
});

it('follows anchors, extends and profiles, and makes a Job of what others wait for', () => {
  const { byKey, env, said } = converted(`x-base: &base
  image: example/app
  environment: [A=1, B=1]
  shm_sise: 1g
services:
  migrate: {<<: *base}
  app:
    extends: migrate
    environment: {B: 2}
    depends_on: {migrate: {condition: service_completed_successfully}}
  debug: {<<: *base, profiles: [debug]}`);
  expect(Object.keys(byKey)).toEqual(['Job/migrate', 'Deployment/app', 'Service/app']);
  expect(env('app')).toEqual({ A: '1', B: '2' });
  expect(said).toEqual([
    '4 shm_sise is left out:',
    '10 depends_on is left out:',
    '11 debug is left out:',
  ]);
});

it('drops no key in silence, at any depth', () => {
  const { said } = converted(
    `${withFields(
      'deploy: {resources: {limits: {pids: 1}}}',
      'healthcheck: {test: [CMD, x], odd: 1}',
      'ports: [{target: 80, host_ip: 127.0.0.1, mode: host}]',
      'volumes: [{source: v, target: /v, volume: {odd: true}}]',
      'networks: {n: {ipv4_address: 10.0.0.2}}',
    )}\nvolumes: {v: {driver: nfs}, w: }\nmodels: {m: 1}\n---\nservices: {}`,
  );
  expect(said.filter((s) => s.includes('left out')).map((s) => s.split(' is ')[0])).toEqual([
    '4 pids',
    '5 odd',
    '6 mode',
    '7 odd',
    '8 networks',
    '9 w',
    '9 driver',
    '10 models',
    '12 This document',
  ]);
});

const BOMB = Array.from(
  { length: 12 },
  (_, i) => `x-${i + 1}: &a${i + 1} [${`*a${i}, `.repeat(9)}]`,
);

it.each([
  ['', '1: A Compose file must define at least one service'],
  ['services:\n  a: {}', '2: a needs image or build'],
  ['services:\n  a: nginx', '2: a must be a map of keys and values, not nginx'],
  [withFields('ports: [80'), 'This is not valid YAML'],
  [withFields('ports: 80'), '4: ports must be a list'],
  [withFields('ports:', '  - 80:99999'), '5: ports must be a port such as "8080:80", not 80:99999'],
  [withFields('image: b'), '4: image is already defined on line 3'],
  [withFields('volumes: [data:/d]'), '4: data is not declared. Add it to the top-level volumes'],
  [withFields('mem_limit: lots'), '4: mem_limit must be a size'],
  [withFields('command: echo "a'), '4: command must be a command with matching quotes'],
  [withFields('command: ${A'), '4: ${A is not valid variable syntax'],
  [withFields('command: ${A:?set it}'), '4: A needs a value (set it)'],
  [withFields('env_file: bad.env'), '4: bad.env:2: This line must have the form NAME=VALUE'],
  [withFields('env_file: bomb.env'), 'larger than 2 MB'],
  [withFields('extends: a'), '4: extends must refer to an existing service'],
  [withFields('labels: *none'), '4: The anchor &none must be defined'],
  [withFields('labels: &self [*self]'), '4: The file has too many values'],
  [['x-0: &a0 x', ...BOMB, SHOP].join('\n'), '6: The file has too many values'],
  [
    withFields(`command: [&a ${'x'.repeat(100_000)}, ${'*a, '.repeat(100)}]`),
    '4: The file is larger than 2 MB',
  ],
  [`${SHOP}#${' '.repeat(500_000)}`, '1: The file is larger than 500 kB'],
])('refuses bad input %#', (text, message) => {
  const files = { 'bad.env': 'A=1\nno good', 'bomb.env': `A=xx\n${'A=$A$A\n'.repeat(60)}` };
  expect(() => converted(text, files)).toThrow(message);
});

it('writes every text so that kubectl reads it back', () => {
  const piece = fc.constantFrom(
    ...'a 1 no : # - --- \n \t " \' \\ , { [ * 한 😀 \u0085 \u2028 \0 <<'.split(' '),
    ' ',
  );
  const text = fc.array(piece, { maxLength: 6 }).map((pieces) => pieces.join(''));
  fc.assert(
    fc.property(text, (value) => {
      const object = {
        data: { a: value },
        args: [value],
        spec: [{ a: value, b: 'x'.repeat(80) }, 'x', value],
      };
      const read = readManifest(`${manifestText(object)}\n---\n${manifestText(object)}\n`);
      expect(read.map((document) => document.value)).toEqual([object, object]);
    }),
    { seed: 1, numRuns: 150 },
  );
});

describe('variables and images of several services', () => {
  const text = `services:
  api: { build: { context: ./backend }, environment: { DB_PASSWORD: '\${PASSWORD}' } }
  migrate: { build: backend/ }
  other: { build: { context: ./backend, dockerfile: Other } }`;

  it('names the variables without a value, and notes a password from outside the file', () => {
    expect(converted(text).unset).toEqual(['PASSWORD']);
    const { unset, notes } = converted(text, { '.env': 'PASSWORD=a' });
    expect(unset).toEqual([]);
    expect(notes.filter((n) => n.says.en.includes('plain text')).map((n) => n.line)).toEqual([2]);
  });

  it('gives one image to the services that build the same folder', () => {
    const images = ['api', 'migrate', 'other'].map((n) => converted(text).container(n)['image']);
    expect(images).toEqual(['api:dev', 'api:dev', 'other:dev']);
  });
});
