import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../tooling/testing/PodLab.ts';

const FILES = {
  'my.cnf': '[client]\nport = 1\n[mysqld]\nbind-address = 127.0.0.1 # local\nport = 3307\n',
  'pg.conf': "#listen_addresses = '*'\nmax_connections = 9\n",
  'mongod.conf': 'net:\n  port: 27018\n  bindIp: 127.0.0.1\n',
  'foreign.conf': 'server { listen 192.0.2.1:80; }',
  'both.conf': 'server { listen 80; } server { listen 192.0.2.1:80; listen 127.0.0.1:81; }',
  bare: 'echo hi\n',
};

const at = (path: string, file: string): string =>
  `volumeMounts: [{ name: v, mountPath: ${path}, subPath: ${file} }]`;
const ALL = 'volumeMounts: [{ name: v, mountPath: /s }]';
const SITE = '/etc/nginx/conf.d/default.conf';
const SLEEPS = 'image: busybox, command: [sleep, 1d]';

const CONTAINERS = {
  mysql: `image: mysql, env: [{ name: MYSQL_ROOT_PASSWORD, value: x }], ${at('/etc/mysql/conf.d/a.cnf', 'my.cnf')}`,
  postgres: `image: postgres, args: [-c, config_file=/s/pg.conf], env: [{ name: POSTGRES_PASSWORD, value: x }], ${ALL}`,
  mongo: `image: mongo, args: [--config, /s/mongod.conf], ${ALL}`,
  redis:
    'image: redis, args: [--bind, 127.0.0.1, $(IP)], env: [{ name: IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }]',
  both: `image: nginx, ${at(SITE, 'both.conf')}`,
  foreign: `image: nginx, ${at(SITE, 'foreign.conf')}`,
  lost: 'image: redis, args: [--bind, 192.0.2.1]',
  zone: 'image: nginx, env: [{ name: TZ, value: Europe/Berlin }]',
  pair: `${SLEEPS}, ${ALL} }, { name: side, ${SLEEPS}`,
};

const podOf = ([name, container]: readonly [string, string]): string =>
  `{ apiVersion: v1, kind: Pod, metadata: { name: ${name} }, spec: { containers: [{ name: main, ${container} }], volumes: [{ name: v, configMap: { name: files, defaultMode: 0755 } }] } }`;

let lab: PodLab;

beforeAll(async () => {
  lab = await PodLab.create();
  await lab.configure('files', FILES);
  await lab.apply(Object.entries(CONTAINERS).map(podOf).join('\n---\n'), '90s');
});

describe('[KU71] listen addresses in configuration files', () => {
  it.each([
    ['mysql', 3307, false],
    ['postgres', 5432, false],
    ['mongo', 27_018, false],
    ['redis', 6379, true],
    ['both', 80, true],
    ['both', 81, false],
  ])('%s has the port %i; other Pods reach it: %s', async (pod, port, isReached) => {
    const ip = await lab.field(pod, '.status.podIP');
    const inside = await lab.kubectl(`exec ${pod} -- bash -c 'echo > /dev/tcp/127.0.0.1/${port}'`);
    expect(inside).toBe('');
    const outside = await lab.kubectl(`exec client -- nc -zv ${ip} ${port}`);
    expect(outside).toContain(isReached ? 'succeeded' : 'Connection refused');
  });

  it.each([
    ['foreign', 'bind() to 192.0.2.1:80 failed (99: Cannot assign requested address)'],
    ['lost', 'listening socket 192.0.2.1:6379: bind: Cannot assign requested address'],
  ])('%s fails at an address of another machine', async (pod, line) => {
    expect(await lab.kubectl(`logs ${pod}`)).toContain(line);
  });
});

it('[KU72] names a time zone that a log does not follow', async () => {
  expect(await lab.events('zone')).toContain('the time zone Europe/Berlin; the log has UTC');
});

it('[KU70] ends an exec of a script without #! with 255', async () => {
  expect(await lab.kubectl('exec pair -c main -- /s/bare')).toBe(
    'exec /s/bare: exec format error\ncommand terminated with exit code 255',
  );
});

it('[KU44] shares /etc/hosts and /etc/resolv.conf in a Pod; a new container resets the first', async () => {
  await lab.sh('pair', 'echo "# mine" | tee -a /etc/hosts /etc/resolv.conf');
  const count = () => lab.kubectl('exec pair -c side -- grep -c mine /etc/hosts /etc/resolv.conf');
  expect(await count()).toBe('/etc/hosts:1\n/etc/resolv.conf:1');
  await lab.kubectl('set image pod/pair main=alpine');
  await lab.cluster.advance('60s');
  expect(await count()).toBe('/etc/hosts:0\n/etc/resolv.conf:1');
});

it.each([
  ['zone', /^sed: cannot rename \/etc\/sed\w+: Device or resource busy\n4$/],
  ['pair', /^sed: can't move .* to '\/etc\/hosts': Resource busy\n1$/],
])('[KU44] sed -i cannot replace /etc/hosts in %s', async (pod, output) => {
  expect(await lab.sh(pod, 'sed -i s/a/b/ /etc/hosts 2>&1; echo $?')).toMatch(output);
});
