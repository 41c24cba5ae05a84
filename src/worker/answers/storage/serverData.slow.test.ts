import { beforeAll, expect, it } from 'vitest';
import { claim, on, pod, StorageLab } from '../../../tooling/testing/StorageLab.ts';
import { podInside } from '../pod/podInside.ts';

const lab = new StorageLab();
const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD', 'ACCEPT_EULA'].map((name) => ({
  name,
  value: 'Y',
}));

function server(name: string, line: string, source: object | string = name) {
  const [image, mountPath, ...words] = line.split(' ');
  const args = words.filter((word) => word.startsWith('-'));
  const own = words
    .filter((word) => !args.includes(word))
    .map((word) => ({ name: word.split('=')[0], value: word.split('=')[1] }));
  const containers = [
    {
      name: 'app',
      image,
      args,
      env: [...env, ...own],
      volumeMounts: [{ name: 'disk', mountPath }],
    },
  ];
  return pod(name, { disk: source }, { containers });
}

const MISPLACED = {
  grafana: 'grafana/grafana /var/grafana',
  mongo: 'mongo:7 /var/lib/mongodb',
  mysql: 'mysql:8 /data',
  postgres: 'postgres:16 /var/lib/postgres',
  redis: 'redis:7 /var/lib/redis',
};
const CORRECT = {
  exact: 'postgres:16 /var/lib/postgresql/data/',
  parent: 'postgres:18 /var/lib/postgresql',
  copies: 'postgres:16 /backup',
  backups: 'postgres:16 /mnt/data',
  journal: 'mysql:8 /var/log/mysql',
  moved: 'mysql:8 /data --datadir=/data/mysql',
  inner: 'jenkins/jenkins /var/jenkins_home/jobs',
  input: 'logstash:8.15.0 /data',
};
const JAEGER =
  'jaegertracing/all-in-one:1.60 /b SPAN_STORAGE_TYPE=badger BADGER_DIRECTORY_KEY=/b/key';
const UNWRITABLE = {
  badger: `${JAEGER} BADGER_EPHEMERAL=false`,
  ephemeral: JAEGER,
  cache: 'bitnami/redis /d REDIS_PASSWORD=a REDIS_DATA_DIR=/d REDIS_AOF_ENABLED=no',
  digest: `grafana/grafana@sha256:${'ab'.repeat(32)} /var/lib/grafana`,
  kafka: 'confluentinc/cp-kafka:7.6.1 /d KAFKA_LOG_DIRS=/d',
  mailhog: 'mailhog/mailhog /d MH_STORAGE=maildir MH_MAILDIR_PATH=/d/mail',
  n8n: 'n8nio/n8n /home/node/.n8n',
  home: 'n8nio/n8n /home/node/.n8n HOME=/tmp',
  percona: 'percona:8 /var/lib/mysql',
  tempo: 'grafana/tempo:2.6.0 /var/tempo -storage.trace.wal.path=/var/tempo/wal',
  fluentd: 'fluentd:v1.16-1 /fluentd/log',
  odoo: 'odoo:18 /var/lib/odoo',
  root: 'mcr.microsoft.com/mssql/server:2017-latest /var/opt/mssql',
  user: 'mcr.microsoft.com/mssql/server:2022-latest /var/opt/mssql',
};

beforeAll(() =>
  lab.create(
    [
      ...Object.entries({ ...MISPLACED, ...CORRECT }).flatMap(([name, line]) => [
        claim(name),
        server(name, line),
      ]),
      ...Object.entries(UNWRITABLE).map(([name, line]) =>
        server(name, line, { hostPath: { path: `/srv/${name}` } }),
      ),
    ],
    90,
  ),
);

const podsWith = (id: string) =>
  lab
    .findings()
    .flatMap((found) => (found.id === id ? found.object.split('/')[2]! : []))
    .sort();

it('reports only the claims that were meant for the data', () => {
  expect(podsWith('data-outside-claim')).toEqual(Object.keys(MISPLACED));
});

it.each(['PersistentVolumeClaim', 'Pod'])('shows from a %s that the data would be lost', (kind) => {
  const { rows, whatIf } = lab.storage(`${kind}/default/postgres`);
  const { fates } = whatIf.find(({ event }) => event === 'pod')!;
  expect(rows.map(({ path, disk }) => `${path} ${fates[disk]?.fate}`)).toEqual([
    '/var/lib/postgresql/data lost',
    '/var/lib/postgres kept',
  ]);
});

it('ends only the servers that really exit without their directory', async () => {
  expect(podsWith('container-crashes')).toEqual(
    'badger fluentd kafka mailhog n8n percona tempo user'.split(' '),
  );
  expect(await lab.type('kubectl describe pod odoo')).toContain(
    'cannot write to its data directory',
  );
});

it('lists the files of a claim inside a Pod that has not started', async () => {
  await lab.create([pod('next', { data: 'exact' }, on('nowhere'))], 1);
  expect(podInside(lab.driver.run, { key: 'Pod/default/next' })!.volumes[0]!.files.count).toBe(2);
});
