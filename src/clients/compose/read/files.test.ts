import { describe, expect, it } from 'vitest';
import { converted, withFields } from '../../../tooling/testing/composeCases.ts';
import { TOO_LARGE } from '../Conversion.ts';
import { filesListedIn } from '../convertCompose.ts';

// The values are those that `docker compose config` prints.
it.each([
  ['-1001234567890123456', '-1001234567890123456'],
  ['-9223372036854775808', '-9223372036854775808'],
  ['-9223372036854775809', '-9.223372036854776e+18'],
  ['18446744073709551615', '18446744073709551615'],
  ['18446744073709551616', '1.8446744073709552e+19'],
  ['0x7FFFFFFFFFFFFFFF', '9223372036854775807'],
  ['017', '15'],
  ['089', '89'],
  ['+1_000_000', '1000000'],
  ['1000000.0', '1e+06'],
  ['FALSE', 'false'],
  ['On', 'On'],
])('reads the value %s', (written, value) => {
  expect(converted(withFields(`environment: {A: ${written}}`)).env()).toEqual({ A: value });
});

it.each([
  ...['true', 'Y', 'yes', 'on'].map((word) => [word, true] as const),
  ...['false', 'n', 'NO', 'off'].map((word) => [word, undefined] as const),
])('reads the switch %s', (word, value) => {
  expect(converted(withFields(`tty: ${word}`)).container()['tty']).toBe(value);
});

it.each([
  ['0s', 0],
  ['1ms', 1],
  ['1d', 86_400],
  ['1w1.5d2h', 206 * 3600],
  ['2147483647s', 2 ** 31 - 1],
])('reads the duration %s', (text, seconds) => {
  const pod = converted(withFields(`stop_grace_period: ${text}`)).pod();
  expect(pod['terminationGracePeriodSeconds']).toBe(seconds);
});

it('lets own keys win over merged ones, and earlier anchors over later ones', () => {
  const anchors = 'x-v: &v old\nx-a: &a {A: *v, B: a}\nx-w: &v new\nx-b: &b {B: b, C: b, D: b}\n';
  const { env, said } = converted(
    `\uFEFF---\n---\n${anchors}${withFields('environment: {D: own, <<: [*a, *b], E: *v}', 'user:')}`,
  );
  expect([env(), said]).toEqual([{ A: 'old', B: 'a', C: 'b', D: 'own', E: 'new' }, []]);
});

describe('extends', () => {
  const [eighty, other] = [80, 81].map((containerPort) => ({ containerPort }));
  const variables = (...pairs: string[][]) => pairs.map(([name, value]) => ({ name, value }));

  it.each([
    ['ports: [80]', 'ports: [81]', 'ports', [eighty, other]],
    ['ports: [80]', 'ports: !override [81]', 'ports', [other]],
    ['ports: [80]', 'ports: !reset [81]', 'ports', undefined],
    ['ports: [80]', 'ports: ', 'ports', [eighty]],
    ['ports: ', 'ports: [81]', 'ports', [other]],
    ['command: [x]', 'command: [y]', 'args', ['y']],
    ['command: [x]', 'command: ', 'args', undefined],
    ['entrypoint: [x]', 'entrypoint: [y]', 'command', ['y']],
    ['working_dir: /x', 'working_dir: /y', 'workingDir', '/y'],
    ['environment: [A=1=2, B=1, C]', 'environment: {B: }', 'env', variables(['A', '1=2'])],
    ['environment: [A=1]', 'environment: [A]', 'env', undefined],
    ['environment: {A: 1}', 'environment: !override {B: 2}', 'env', variables(['B', '2'])],
    ['build: x', 'build: {context: y}', 'image', 'b'],
    ['build: {context: y}', 'build: x', 'image', 'b'],
    [
      'tmpfs: /x',
      'tmpfs: /y',
      'volumeMounts',
      ['x', 'y'].map((name) => ({ name, mountPath: `/${name}` })),
    ],
    [
      'env_file: x',
      'env_file: y',
      'envFrom',
      ['x', 'y'].map((name) => ({ configMapRef: { name } })),
    ],
    [
      'healthcheck: {test: [CMD, x], retries: 2}',
      'healthcheck: {test: [CMD, y]}',
      'readinessProbe',
      { exec: { command: ['y'] }, periodSeconds: 30, timeoutSeconds: 30, failureThreshold: 2 },
    ],
  ])('merges %s with %s', (base, own, field, value) => {
    const text = `services:\n  b: {image: b, ${base}}\n  a: {extends: {service: b}, ${own}}`;
    expect(converted(text, { x: 'A=1', y: 'A=2' }).container()[field]).toEqual(value);
  });

  it('reads paths from the folder of the file that has them, and notes its keys at the line that names it', () => {
    const { byKey, said } = converted(
      withFields('extends: {file: sub/c.yaml, service: b}', 'env_file: app.env'),
      {
        'sub/c.yaml': 'services: {b: {extends: c}, c: {extends: {file: deep/d.yaml, service: d}}}',
        'sub/deep/d.yaml': 'services:\n  d: {env_file: [../app.env, /abs.env], odd: 1}',
        'sub/deep/abs.env': 'A=wrong',
        'sub/app.env': 'A=sub',
        'app.env': 'A=top',
      },
    );
    expect(byKey).toMatchObject({
      'ConfigMap/sub-app-env': { data: { A: 'sub' } },
      'ConfigMap/app-env': { data: { A: 'top' } },
    });
    expect(said).toEqual(['4 /abs.env was not found,', '4 odd is left out:']);
  });

  it('follows eleven links and no more', () => {
    const chain = (length: number) =>
      `services:\n  s0: {image: x}${Array.from({ length }, (_, index) => `\n  s${index + 1}: {extends: s${index}}`).join('')}`;
    expect(converted(chain(11)).services).toHaveLength(12);
    expect(() => converted(chain(12))).toThrow('extends must refer to an existing service');
  });
});

describe('COMPOSE_FILE', () => {
  const text = withFields('command: own', 'expose: [80]');
  const other = 'services: {a: {command: other, expose: [81]}, test: {image: t, env_file: e}}';
  const files = {
    'sub/p.yaml': other,
    'compose.override.yml': '',
    'compose.override.yaml': '',
    e: '',
  };

  it.each([
    ['./c.yaml:sub/p.yaml', 'c.yaml', 'other', 2, ['1 sub/p.yaml is merged with this file,']],
    ['sub/p.yaml:c.yaml', 'c.yaml', 'own', 2, ['1 sub/p.yaml is merged with this file,']],
    ['c.yaml', 'c.yaml', 'own', 1, []],
    ['sub/p.yaml', 'c.yaml', 'own', 1, ['1 COMPOSE_FILE is ignored:']],
    ['sub/p.yaml', undefined, 'own', 1, []],
    ['', undefined, 'own', 1, []],
    ['', 'c.yaml', 'own', 1, ['1 compose.override.yml is left out.']],
    ['', 'compose.override.yml', 'own', 1, ['1 compose.override.yaml is left out.']],
  ])('%j, when %s is converted', (list, name, command, count, notes) => {
    const { container, services, said } = converted(
      text,
      { ...files, '.env': `COMPOSE_FILE=${list}` },
      { name },
    );
    expect([container()['args'], said]).toEqual([[command], notes]);
    expect([services.length, services[0]!.line, services[0]!.endLine]).toEqual([count, 2, 5]);
    expect(container()['ports']).toHaveLength(count);
  });

  it('is read before a file is chosen', () => {
    const listed = (content: string) => filesListedIn({ read: () => content });
    expect([listed('COMPOSE_FILE=a:b'), listed('no good')]).toEqual([['a', 'b'], []]);
  });
});

it.each([
  ['name: N.${X:-q}', '', 'Folder', 'nq', ['4 name is not needed:']],
  ['name: n', 'COMPOSE_PROJECT_NAME=e', 'Folder', 'e', ['4 name is not needed:']],
  ['', 'COMPOSE_PROJECT_NAME=', '_My_App.1', 'my_app1', []],
  ['', '', '', 'app', ['1 The project name defaults to app.']],
])(
  'names the project by %j, %j or the folder %j',
  (name, variables, folderName, project, notes) => {
    const text = `services:\n  a:\n    image: \${COMPOSE_PROJECT_NAME}-api\n${name}`;
    const { container, said } = converted(text, { '.env': variables }, { folderName });
    expect([container()['image'], said]).toEqual([`${project}-api`, notes]);
  },
);

it.each([
  [{}, 'name: shop', 'kept'],
  [{ folderName: 'Shop' }, '', 'kept'],
  [{ folderPaths: ['/srv/shop'] }, '', 'kept'],
  [{ folderPaths: ['/opt/shop'] }, 'name: shop', 'change-me'],
  [{}, '', 'change-me'],
])('reads an absolute path with %j and %j', (around, name, value) => {
  const text = `${withFields('secrets: [s]')}\nsecrets: {s: {file: /srv/shop/db/s}}\n${name}`;
  expect(converted(text, { 'db/s': 'kept' }, around).byKey['Secret/s']).toMatchObject({
    stringData: { s: value },
  });
});

const names = (count: number, sign: string) =>
  Array.from({ length: count }, (_, index) => `V${index}${sign}`);
const repeated = (base: string, count: number) =>
  `services:\n  b: {image: b, ${base}}\n${names(count, ': {extends: b}')
    .map((line) => `  ${line}`)
    .join('\n')}`;
const FILES = {
  empty: '',
  broken: '\na: [',
  binary: 'A=123\n\0',
  large: ' '.repeat(500_001),
  full: '#'.repeat(500_000),
  many: names(300, '=').join('\n'),
};

it.each([
  ['\n\n- a', '3: A Compose file must define at least one service'],
  ['services: {}', '1: A Compose file must define at least one service'],
  [withFields('tty: maybe'), '4: tty must be true or false, not maybe.'],
  [withFields('scale: -1'), '4: scale must be a whole number'],
  [withFields('scale: 2147483648'), '4: scale must be a whole number'],
  [withFields('stop_grace_period: 5'), '4: stop_grace_period must be a duration'],
  [withFields('stop_grace_period: -1s'), 'must be a duration'],
  [withFields('stop_grace_period: 2147483648s'), 'must be a duration'],
  [withFields('working_dir: [a]'), '4: working_dir must be a string.'],
  [withFields('environment: [{A: 1}]'), '4: environment must be a list of NAME=VALUE entries.'],
  [withFields('labels: {{a}}'), '4: A key must be a string'],
  [withFields('labels: a: b'), '4: This is not valid YAML: mapping values'],
  [withFields(`labels: ${'['.repeat(39)}${']'.repeat(39)}`), '4: The file has too many values'],
  [withFields(`labels: ${'['.repeat(2000)}`), '4: The values are nested too deeply'],
  [withFields('extends: none'), '4: extends must refer to an existing service'],
  [withFields('extends: {file: none, service: b}'), '4: none was not found'],
  [withFields('extends: {file: empty, service: b}'), '4: empty:1: This is not a Compose file'],
  [withFields('extends: {file: broken, service: b}'), '4: broken:2: This is not valid YAML'],
  [withFields('env_file: binary'), '4: binary:2: This file is not UTF-8'],
  [withFields('env_file: large'), '4: large is larger than 500 kB'],
  [withFields('env_file: [full, full, full, full]'), 'larger than 2 MB'],
  [
    'services:\n  b: {labels: [[x]]}\n  a: {extends: b, labels: {}}',
    '2: labels must be a list of strings',
  ],
  [
    repeated(`environment: {${names(300, ': ""').join()}}`, 199),
    '166: The services have more than 50,000',
  ],
  [repeated('env_file: many', 199), 'more than 50,000 values'],
  [repeated(`labels: {? ${'k'.repeat(20_000)}}`, 199), 'larger than 2 MB'],
  [repeated('tty: on', 200), '1: services must be at most 200 services'],
])('refuses bad input %#', (text, message) =>
  expect(() => converted(text, FILES)).toThrow(message),
);

it.each([
  withFields('scale: 2147483647', 'env_file: [full, full, full]'),
  withFields(`labels: ${'['.repeat(38)}${']'.repeat(38)}`),
  `${withFields()}\n#`.padEnd(500_000),
])('accepts input %# at a limit', (text) =>
  expect(converted(text, FILES).services).toHaveLength(1),
);

it('refuses a file that was too large to be read', () => {
  expect(() => converted(withFields(), {}, { read: () => TOO_LARGE })).toThrow(
    '1: .env is larger than 500 kB',
  );
});
