import { describe, expect, it } from 'vitest';
import { converted, withFields } from '../../../tooling/testing/composeCases.ts';
import { TOO_LARGE } from '../Conversion.ts';

const probe = (command: string[], more = {}) => ({
  readinessProbe: { exec: { command }, periodSeconds: 30, timeoutSeconds: 30, ...more },
});
const env = (name: string, value: string) => ({ env: [{ name, value }] });
const UNRESERVED = '4 Without a reservation, the limit is also used as the request:';

it.each<[string, object, ...string[]]>([
  ['pull_policy: always', { imagePullPolicy: 'Always' }],
  ['pull_policy: never', { imagePullPolicy: 'Never' }],
  ['pull_policy: missing', { imagePullPolicy: 'IfNotPresent' }],
  ['pull_policy: if_not_present', { imagePullPolicy: 'IfNotPresent' }],
  ['pull_policy: daily', {}, '4 pull_policy is left out:'],
  ['entrypoint: x; command: [y, ""]', { command: ['x'], args: ['y', ''] }],
  ['entrypoint: [""]; command: y', { command: ['y'] }],
  ['command: ["", $$(A) $$$$ $$(a b)]', { args: ['', '$$(A) $$$ $(a b)'] }],
  ['stdin_open: true; working_dir: /w', { stdin: true, workingDir: '/w' }],
  ['stdin_open: false; privileged: false; read_only: false', {}],
  ['user: 5', { securityContext: { runAsUser: 5 } }],
  ['user: root:7', { securityContext: { runAsUser: 0, runAsGroup: 7 } }],
  ['user: 5:node', {}, '4 user is left out:'],
  ['user: 1:2:3', {}, '4 user is left out:'],
  [
    'privileged: true; read_only: true',
    { securityContext: { privileged: true, readOnlyRootFilesystem: true } },
  ],
  ['cap_add: [CAP_CHOWN]', { securityContext: { capabilities: { add: ['CHOWN'] } } }],
  ['cap_drop: [ALL]', { securityContext: { capabilities: { drop: ['ALL'] } } }],
  ['healthcheck: {test: [CMD, x, $$(A)], retries: 0, interval: 0s}', probe(['x', '$$(A)'])],
  [
    'healthcheck: {test: [CMD-SHELL, x, y], timeout: 2s}',
    probe(['sh', '-c', 'x y'], { timeoutSeconds: 2 }),
  ],
  [
    'healthcheck: {test: [CMD, x, -h, a]}',
    probe(['x', '-h', 'localhost']),
    '4 The health check connects to localhost instead of a:',
  ],
  ['healthcheck: {test: [NONE], retries: 1}', {}],
  ['healthcheck: {test: x, disable: true}', {}],
  ['healthcheck: {retries: 1}', {}, '4 healthcheck is left out:'],
  [
    'healthcheck: {test: sh "/s/x"}; volumes: [./s:/s]',
    {},
    '4 healthcheck is left out:',
    '5 A bind mount is left out:',
  ],
  [
    'healthcheck: {test: [CMD, /sx]}; volumes: [./s:/s]',
    probe(['/sx']),
    '5 A bind mount is left out:',
  ],
  ['cpus: 2; mem_limit: 1p', { resources: { limits: { cpu: '2', memory: '1Pi' } } }, UNRESERVED],
  ['cpus: .0016', { resources: { limits: { cpu: '2m' } } }, UNRESERVED],
  [
    'mem_limit: 1; mem_reservation: 1b',
    { resources: { limits: { memory: '1' }, requests: { memory: '1' } } },
  ],
  ['mem_reservation: .5 GiB', { resources: { requests: { memory: '512Mi' } } }],
  [
    'mem_limit: 1t; mem_reservation: 1.0001k',
    { resources: { limits: { memory: '1Ti' }, requests: { memory: '1Ki' } } },
  ],
  ['mem_limit: -1; cpus: -1; mem_reservation: 0', {}],
  ['environment: [A=1, A=2=$$(B)]', env('A', '2=$$(B)')],
  ['environment: [A=1, A]', {}, '4 A has no value.'],
  ['environment: [EMPTY]', env('EMPTY', ''), '4 EMPTY has no value.'],
  ['environment: {TOKEN: $EMPTY}', env('TOKEN', ''), '4 EMPTY has no value.'],
  ['environment: [constructor]', {}, '4 constructor has no value.'],
  ['environment: [TOKEN=own]', env('TOKEN', 'own')],
  [
    'environment: [TOKEN]',
    env('TOKEN', 't'),
    '4 The value of TOKEN appears in the manifests as plain text.',
  ],
  ['environment: [TOKEN_URL=$TOKEN]', env('TOKEN_URL', 't')],
  ['environment: {이름: x}', {}, '4 The variable 이름 is left out:'],
])('converts %s into the container', (fields, more, ...notes) => {
  const { container, said } = converted(withFields(...fields.split('; ')), {
    '.env': 'EMPTY=\nTOKEN=t',
  });
  expect([container(), said]).toEqual([{ name: 'a', image: 'example/a:1', ...more }, notes]);
});

const alias = (ip: string) => ({ hostAliases: [{ ip, hostnames: ['h.x'] }] });

it.each<[string, object, ...string[]]>([
  ['hostname: a', { hostname: 'a' }],
  ['hostname: a.b', {}, '4 Other Pods cannot reach it as a.b:'],
  ['extra_hosts: ["H.x:10.0.0.1"]', alias('10.0.0.1')],
  ['extra_hosts: {h.x: "[::1]"}', alias('::1')],
  ['extra_hosts: ["h:host-gateway"]', {}, '4 This host is left out:'],
  ['extra_hosts: ["h.x_y=10.0.0.1"]', {}, '4 This host is left out:'],
  [`extra_hosts: ["${'h.'.repeat(126)}hh=10.0.0.1"]`, {}, '4 This host is left out:'],
  ['extra_hosts: {h: [10.0.0.1]}', {}, '4 This host is left out:'],
])('converts the Pod setting %#', (field, more, ...notes) => {
  const { pod, said } = converted(withFields(field));
  expect([{ ...pod(), containers: undefined }, said]).toEqual([
    { enableServiceLinks: false, ...more },
    notes,
  ]);
});

it.each([
  ['healthcheck: {test: [CMD]}', '4: test must be a list that begins'],
  ['healthcheck: {test: [curl, x]}', '4: test must be a list that begins'],
  ['cpus: 1x', '4: cpus must be a number of CPUs'],
  ['mem_limit: 1m; mem_reservation: 2m', '5: The reservation is larger than the limit on line 4'],
  ['volumes: [{source: v}]', '4: volumes must be in the form SOURCE:TARGET'],
  ['secrets: [s]', '4: s is not declared. Add it to the top-level secrets'],
  ...['0', '65536', '81-80', '"x:80"', '80/icmp'].map((port) => [
    `ports: [${port}]`,
    '4: ports must be a port',
  ]),
])('refuses %s', (fields, message) => {
  expect(() => converted(withFields(...fields!.split('; ')))).toThrow(message);
});

it('names the images that are built', () => {
  const { container, told } = converted(`services:
  given: {build: x, image: "nginx:1.27"}
  a: {build: x}
  nginx: {build: y}
  b: {build: {dockerfile: x}}
  c: {build: {dockerfile: x}}`);
  expect(['given', 'a', 'nginx', 'b', 'c'].map((name) => container(name)['image'])).toEqual([
    'nginx:1.27',
    'a:dev',
    'my-nginx:dev',
    'b:dev',
    'c:dev',
  ]);
  expect(told.slice(0, 2).map((note) => note.split(' uses ')[1])).toEqual([
    'nginx:1.27.',
    'a:dev, which runs as a stand-in here.',
  ]);
  for (const image of ['NGINX', 'x'.repeat(256)])
    expect(() => converted(`services: {a: {image: ${image}}}`)).toThrow('a valid image name');
});

describe('env files', () => {
  it('see .env, then environment, then themselves, then earlier files', () => {
    const { byKey, container } = converted(
      `${withFields('environment: {H: own, D: own}', 'env_file: [a, b]')}\n  b: {image: b, env_file: [./a, b]}`,
      { '.env': 'D=dot', a: 'G=a\nK=a', b: 'K=b\nH=b\nU=$D $H $K $G' },
    );
    expect(byKey).toMatchObject({
      'ConfigMap/b': { data: { U: 'dot own b a' } },
      'ConfigMap/b-2': { data: { U: 'dot b b a' } },
    });
    expect(container('b')['envFrom']).toEqual(
      ['a', 'b-2'].map((name) => ({ configMapRef: { name } })),
    );
  });

  it('put names that no ConfigMap can have into env', () => {
    const {
      byKey,
      env: variables,
      said,
    } = converted(withFields('env_file: e', 'environment: ["b[0]=own"]'), {
      e: 'a[0]=1\nb[0]=1\n..c=1\n이름=1\nAPI_KEY=k$X',
    });
    expect(variables()).toEqual({ 'a[0]': '1', 'b[0]': 'own', '..c': '1' });
    expect(byKey['ConfigMap/e']).toEqual({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'e' },
      data: { API_KEY: 'k' },
    });
    expect(said).toEqual([
      '4 X has no value.',
      '4 The value of API_KEY appears in the manifests as plain text.',
      '4 The variable 이름 is left out:',
    ]);
  });

  it('can be raw or optional', () => {
    const { byKey, notes } = converted(
      withFields('env_file: [{path: e, format: raw}, {path: x, required: false}, y]'),
      { e: 'A="1"' },
    );
    expect(byKey['ConfigMap/e']).toMatchObject({ data: { A: '"1"' } });
    expect(notes.map(({ tone }) => tone)).toEqual(['changed', 'left']);
  });
});

describe('mounts', () => {
  const FILES = {
    'conf/a.conf': 'x',
    'run.sh': '#!/bin/sh',
    '.env': '',
    key: '-----BEGIN PRIVATE KEY-----',
    bytes: '\udcfe\udced',
    zero: '\0',
    full: 'x'.repeat(100_000),
    large: '한'.repeat(33_334),
  };
  const DECLARED =
    '\nvolumes: {v: , v_: }\nsecrets: {s: {file: bytes}, e: {environment: E}, x: {external: true}}\nconfigs: {c: {content: x}, z: {file: zero}}';
  const mounted = (fields: string) =>
    converted(withFields(...fields.split('; ')) + DECLARED, FILES, { variables: { E: 'e' } });
  const claim = { persistentVolumeClaim: { claimName: 'v' } };
  const memory = (sizeLimit?: string) => ({ emptyDir: { medium: 'Memory', sizeLimit } });
  const file = (name: string, mountPath = '/t') => ({ name, mountPath, subPath: name });
  const hides = "The volume starts empty and hides the image's files in /t.";
  const T = { name: 't', mountPath: '/t' };

  it.each<
    [
      string,
      { name: string; [field: string]: unknown } | undefined,
      object | undefined,
      ...string[],
    ]
  >([
    ['volumes: [v:/t/]', { ...T, name: 'v' }, claim, hides],
    ['volumes: ["v_:/t:ro,nocopy"]', { ...T, name: 'v', readOnly: true }, claim],
    ['volumes: [v:/var/lib/mysql]', { name: 'v', mountPath: '/var/lib/mysql' }, claim],
    [
      'volumes: [{source: v, target: /t, read_only: true, volume: {nocopy: true, subpath: ./s}}]',
      { ...T, name: 'v', readOnly: true, subPath: 's' },
      claim,
    ],
    ['volumes: [./x:/t, v:/t]', { ...T, name: 'v' }, claim, hides],
    ['volumes: [/t]', undefined, undefined, 'An anonymous volume is left out:'],
    ['volumes: [/t]; read_only: true', T, { emptyDir: {} }],
    ['volumes: [{type: tmpfs, target: /t, tmpfs: {size: 1k}}]', T, memory('1Ki')],
    ['volumes: [{type: tmpfs, target: /t}]', T, memory()],
    ['tmpfs: /t:rw,size=1', T, memory('1')],
    ['tmpfs: ["/t:noexec,uid=1"]', T, memory(), 'noexec,uid=1 is left out:'],
    ['shm_size: 2m', { name: 'dev-shm', mountPath: '/dev/shm' }, memory('2Mi')],
    ['volumes: [/var/run/docker.sock:/t]', undefined, undefined, 'The Docker socket is left out:'],
    [String.raw`volumes: ['C:\x:/t']`, undefined, undefined, 'A bind mount is left out:'],
    [
      'volumes: [./conf/a.conf:/t:ro]',
      file('a-conf'),
      { configMap: { name: 'a-conf' } },
      './conf/a.conf is copied into a ConfigMap.',
    ],
    [
      'volumes: [{type: bind, source: run.sh, target: /t, bind: {}}]',
      file('run-sh'),
      { configMap: { name: 'run-sh', defaultMode: 0o755 } },
      'run.sh is copied into a ConfigMap.',
    ],
    [
      'volumes: [./full:/t]',
      file('full'),
      { configMap: { name: 'full' } },
      './full is copied into a ConfigMap.',
    ],
    [
      'volumes: [./key:/t]',
      file('key'),
      { secret: { secretName: 'key' } },
      './key is copied into a Secret.',
    ],
    [
      'volumes: [./.env:/t]',
      file('env'),
      { secret: { secretName: 'env' } },
      './.env is copied into a Secret.',
    ],
    ['volumes: [./large:/t]', undefined, undefined, './large is left out:'],
    ['volumes: [./bytes:/t]', undefined, undefined, './bytes is left out:'],
    [
      'secrets: [{source: s, target: t}]',
      file('s', '/run/secrets/t'),
      { secret: { secretName: 's' } },
    ],
    ['configs: [c]; tmpfs: /c', file('c', '/c'), { configMap: { name: 'c' } }],
  ])('converts %s', (fields, mount, source, ...notes) => {
    const { container, pod, said } = mounted(fields);
    expect(container()['volumeMounts']).toEqual(mount && [mount]);
    expect(pod()['volumes']).toEqual(mount && [{ name: mount.name, ...source }]);
    expect(pod()['automountServiceAccountToken']).toBeUndefined();
    expect(said.filter((note) => note.startsWith('4 '))).toEqual(notes.map((note) => `4 ${note}`));
  });

  it.each([
    ['secrets: [s]', 'Secret', 's', { data: { s: '/u0=' } }],
    ['secrets: [e]', 'Secret', 'e', { stringData: { e: 'e' } }],
    ['secrets: [x]', 'Secret', 'x', { stringData: { x: 'change-me' } }],
    ['configs: [c]', 'ConfigMap', 'c', { data: { c: 'x' } }],
    ['configs: [z]', 'ConfigMap', 'z', { binaryData: { z: 'AA==' } }],
    ['volumes: [./conf/a.conf:/t]', 'ConfigMap', 'a-conf', { data: { 'a-conf': 'x' } }],
    [
      'volumes: [v:/t]',
      'PersistentVolumeClaim',
      'v',
      { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } },
    ],
  ])('makes the object of %s', (fields, kind, name, more) => {
    const { byKey, said } = mounted(fields);
    expect(byKey[`${kind}/${name}`]).toEqual({
      apiVersion: 'v1',
      kind,
      metadata: { name },
      ...more,
    });
    expect(said.includes('6 x was not found,')).toBe(name === 'x');
    expect(said.some((note) => note.endsWith(` ${name} is left out:`))).toBe(false);
  });

  it('have one volume for each object, and no token below a mount at /run', () => {
    const { pod, said } = mounted('volumes: [v_:/x:nocopy, v_:/y:nocopy]; tmpfs: [/v, /run]');
    expect(pod()).toMatchObject({
      automountServiceAccountToken: false,
      volumes: [{ name: 'v' }, { name: 'v-2' }, { name: 'run' }],
    });
    expect(said[0]).toBe('6 v is left out:');
  });

  it('leave out a file that was too large to be read', () => {
    const read = (path: string) => (path === 'db' ? TOO_LARGE : undefined);
    expect(converted(withFields('volumes: [./db:/t]'), {}, { read }).said).toEqual([
      '4 ./db is left out:',
    ]);
  });
});
