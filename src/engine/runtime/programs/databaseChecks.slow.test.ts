import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../tooling/testing/PodLab.ts';

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
});

const env = (variables: Readonly<Record<string, string>>): string =>
  `env: ${JSON.stringify(Object.entries(variables).map(([name, value]) => ({ name, value })))}`;

const POSTGRES = `image: postgres:16, ${env({ POSTGRES_PASSWORD: 'a' })}`;
const ROOT = env({ MYSQL_ROOT_PASSWORD: 'a' });
const HASH = `*${'A'.repeat(40)}`;
const PLUGIN = `${ROOT}, args: [--default-authentication-plugin=mysql_native_password]`;
const READ_ONLY = 'securityContext: { readOnlyRootFilesystem: true }';
const AS_USER = 'securityContext: { runAsUser: 999 }';

const mount = (path: string): string => `volumeMounts: [{ name: data, mountPath: ${path} }]`;
const PGDATA = mount('/var/lib/postgresql/data');
const DATADIR = mount('/var/lib/mysql');
const onNode = (name: string): string =>
  `nodeName: worker-1, volumes: [{ name: data, hostPath: { path: /srv/${name} } }]`;
const LOST = `initContainers: [{ name: i, image: busybox, args: [mkdir, /d/lost+found], ${mount('/d')} }]`;

async function start(name: string, fields: string, spec: string): Promise<string> {
  await lab.start(name, `{ ${fields} }`, `restartPolicy: Never, ${onNode(name)}, ${spec}`);
  await lab.cluster.advance('5s');
  return `${await lab.field(name, '.status.phase')} ${await lab.kubectl(`logs ${name} -c main`)}`;
}

describe('[KU100] the first start of a database', () => {
  it.each([
    ['pg-lost', `${POSTGRES}, ${PGDATA}`, LOST, /^Failed .*exists but is not empty.*lost\+found/s],
    ['pg-below', `${POSTGRES}, ${mount('/var/lib/postgresql')}`, LOST, /^Running/],
    ['pg-user', `${POSTGRES}, ${PGDATA}`, AS_USER, /^Failed .*could not change permissions/],
    ['pg-own', POSTGRES, AS_USER, /^Running/],
    [
      'my-root',
      `image: mysql:8.0, ${env({ MYSQL_ROOT_PASSWORD: 'a', MYSQL_USER: 'root' })}`,
      '',
      /^Failed .*cannot be used for the root user/,
    ],
    ['my-new', `image: mysql:8.4, ${PLUGIN}`, '', /^Failed .*MY-000067.*unknown variable/],
    ['my-old', `image: mysql:8.0, ${PLUGIN}`, '', /^Running/],
    ['my-debian', `image: mysql:8-debian, ${PLUGIN}`, '', /^Running/],
    ['percona', `image: percona:8, ${PLUGIN}`, '', /^Running/],
    ['my-lost', `image: mysql:5.7, ${ROOT}, ${DATADIR}`, LOST, /^Failed .*has files in it/],
    ['my-found', `image: mysql:8.0, ${ROOT}, ${DATADIR}`, LOST, /^Running/],
    ['my-user', `image: mysql:8.0, ${ROOT}, ${DATADIR}`, AS_USER, /OS errno 13 - Permission/],
    ['maria-bare', 'image: mariadb', '', /one of MARIADB_ROOT_PASSWORD, .* and MARIADB_RANDOM/],
    ['maria', `image: mariadb, ${ROOT}, ${DATADIR}`, AS_USER, /^Failed .*Permission denied/],
    [
      'maria-root-hash',
      `image: mariadb, ${env({ MYSQL_ROOT_PASSWORD: 'a', MARIADB_ROOT_PASSWORD_HASH: HASH })}`,
      '',
      /^Failed .*Cannot specify MARIADB_ROOT_PASSWORD_HASH and another/,
    ],
    [
      'maria-user-hash',
      `image: mariadb, ${env({ MYSQL_ROOT_PASSWORD: 'a', MARIADB_PASSWORD: 'a', MARIADB_PASSWORD_HASH: HASH })}`,
      '',
      /^Failed .*Cannot specify MARIADB_PASSWORD_HASH and MARIADB_PASSWORD/,
    ],
    [
      'maria-hash',
      `image: mariadb, ${env({ MARIADB_ROOT_PASSWORD_HASH: HASH, MARIADB_PASSWORD: 'a' })}`,
      '',
      /^Running/,
    ],
    [
      'mongo-half',
      `image: mongo, ${env({ MONGO_INITDB_ROOT_USERNAME: 'a' })}`,
      '',
      /^Failed .*both must be specified/s,
    ],
    ['mongo-own', `image: mongo, ${READ_ONLY}, ${mount('/tmp')}`, '', /^Running/],
    ['mongo-user', `image: mongo, ${mount('/data/db')}`, AS_USER, /^Failed .*read-only directory/],
  ])('%s', async (name, fields, spec, expected) => {
    expect(await start(name, fields, spec)).toMatch(expected);
  });

  it("refuses PostgreSQL's data of another major version", async () => {
    expect(await start('upgraded', `${POSTGRES}, ${PGDATA}`, '')).toMatch(/^Running/);
    await lab.kubectl('delete pod upgraded');
    expect(await start('upgraded', `image: postgres:17, ${PGDATA}`, '')).toMatch(
      /^Failed .*initialized by PostgreSQL version 16/s,
    );
  });

  it("does not guess PostgreSQL's version", async () => {
    const digest = `postgres@sha256:${'ab'.repeat(32)}`;
    for (const image of ['pgvector/pgvector:pg16', 'postgres:16', digest]) {
      const fields = `${POSTGRES.replace('postgres:16', image)}, ${PGDATA}`;
      expect(await start('same', fields, '')).toMatch(/^Running/);
      await lab.kubectl('delete pod same');
    }
  });
});

const postgresAs = (image: string, more = {}): string =>
  `image: ${image}, ${env({ POSTGRES_PASSWORD: 'a', ...more })}`;
const HOME = mount('/var/lib/postgresql');
const DROPPED = 'securityContext: { capabilities: { drop: [ALL] } }';

describe('[KU100] the versions and entry points of databases', () => {
  const UNUSED =
    /^Failed Error: in 18\+.*data \(unused mount.*single mount at \/var\/lib\/postgresql/s;

  it.each([
    ['latest', `${postgresAs('postgres')}, ${PGDATA}`, '', UNUSED],
    [
      'slash',
      `${postgresAs('postgres:18-alpine')}, ${mount('/var/lib/postgresql/data/')}`,
      '',
      UNUSED,
    ],
    ['derived', `${postgresAs('pgvector/pgvector:pg18')}, ${PGDATA}`, '', UNUSED],
    ['extension', `${postgresAs('pgvector/pgvector:0.8.1-pg18')}, ${PGDATA}`, '', UNUSED],
    ['frozen-tag', `${postgresAs('postgres:bullseye')}, ${PGDATA}`, '', /^Running/],
    ['new-path', `${postgresAs('postgres')}, ${HOME}`, LOST, /^Running/],
    ['no-volume', postgresAs('postgres'), AS_USER, /^Running/],
    [
      'own-path',
      `${postgresAs('postgres', { PGDATA: '/var/lib/postgresql/data/a' })}, ${PGDATA}`,
      '',
      /^Running/,
    ],
    ['command', `${POSTGRES}, command: [postgres, -c, port=1]`, '', /^Failed "root" execution/],
    ['script', `${POSTGRES}, args: [sh, -c, exec postgres]`, '', /^Failed "root" execution/],
    ['command-user', `${POSTGRES}, command: [postgres]`, AS_USER, /^Failed .*postgresql\.conf/],
    ['initdb', `${POSTGRES}, command: [sh, -c, initdb; postgres]`, AS_USER, /^Running/],
    ['standby', `${POSTGRES}, command: [sh, -c, pg_basebackup -R; postgres]`, AS_USER, /^Running/],
    [
      'restored',
      `image: postgres:16, command: [postgres], ${AS_USER}, ${PGDATA}`,
      LOST,
      /^Running/,
    ],
    [
      'installed',
      'image: mariadb, command: [sh, -c, mariadb-install-db; mariadbd]',
      AS_USER,
      /^Running/,
    ],
    ['args', `${POSTGRES}, args: [postgres, -c, port=1]`, '', /^Running/],
    ['wrapped', `${POSTGRES}, command: [sh, -c, docker-entrypoint.sh postgres]`, '', /^Running/],
    [
      'my-command',
      `image: mysql, ${ROOT}, command: [mysqld]`,
      '',
      /^Failed .*valid data directory/,
    ],
    ['my-restored', `image: mysql, ${ROOT}, command: [mysqld], ${DATADIR}`, LOST, /^Running/],
    ['maria-command', `image: mariadb, ${ROOT}, command: [mariadbd]`, '', /^Failed .*as root/],
    [
      'pg-file',
      postgresAs('postgres', { POSTGRES_PASSWORD_FILE: '/a' }),
      '',
      /^Failed .*exclusive/,
    ],
    [
      'my-file',
      `image: mariadb, ${env({ MARIADB_USER: 'a', MARIADB_USER_FILE: '/a' })}`,
      '',
      /^Failed .*exclusive/,
    ],
    ['dropped', `${POSTGRES}, ${DROPPED}`, '', /^Failed .*failed switching to "postgres"/],
    ['dropped-user', `${POSTGRES}, ${DROPPED}`, AS_USER, /^Running/],
    ['pg-lock', `${POSTGRES}, ${READ_ONLY}, ${PGDATA}`, '', /^Failed .*could not create lock file/],
    ['pg-run', `${POSTGRES}, ${READ_ONLY}, ${mount('/var/run/postgresql')}`, '', /^Running/],
    ['pg-moved', `${POSTGRES}, ${READ_ONLY}, args: [-k, /dev/shm]`, AS_USER, /^Running/],
    ['my-tmp', `image: mysql, ${ROOT}, ${READ_ONLY}`, '', /^Failed .*'\/tmp\/.*Read-only/],
    [
      'my-lock',
      `image: mysql, ${ROOT}, ${READ_ONLY}, ${mount('/tmp')}`,
      '',
      /^Failed .*socket lock/,
    ],
    ['mongo-tmp', `image: mongo, ${READ_ONLY}`, '', /^Failed .*socket file \/tmp/],
  ])('%s', async (name, fields, spec, expected) => {
    expect(await start(name, fields, spec)).toMatch(expected);
  });

  it('does not start PostgreSQL 18 beside older data, wherever that is mounted', async () => {
    await start('moved', `${POSTGRES}, ${PGDATA}`, '');
    await lab.kubectl('delete pod moved');
    expect(await start('moved', `${postgresAs('postgres:18')}, ${HOME}`, '')).toMatch(
      /^Failed .*data in:\s+\/var\/lib\/postgresql\n/s,
    );
  });

  it.each([
    ['mariadb:10.11', 'mysqladmin mariadb-admin'],
    ['mariadb:11', 'mariadb-admin'],
    ['mongo:4.4', 'mongo'],
    ['mongo:5', 'mongo mongosh'],
    ['mongo', 'mongosh'],
  ])('%s has the clients %s', async (image, clients) => {
    const name = image.replace(/\W/g, '-');
    await start(name, `image: ${image}, ${ROOT}`, '');
    const script =
      'for c in mysqladmin mariadb-admin mongo mongosh; do command -v $c > /dev/null && printf "$c "; done; true';
    expect(await lab.sh(name, script)).toBe(clients);
  });

  it('gives a MySQL user only its own database', async () => {
    const account = { MYSQL_USER: 'app', MYSQL_PASSWORD: 'b', MYSQL_DATABASE: 'shop' };
    await start('rights', `image: mysql:8.4, ${env({ MYSQL_ROOT_PASSWORD: 'a', ...account })}`, '');
    const list = (login: string) => lab.sh('rights', `mysql ${login} -Ne "show databases"`);
    expect(await list('-uapp -pb shop')).toMatch(
      /information_schema\nperformance_schema\nshop\b(?!\nsys)/,
    );
    for (const name of ['mysql', 'shpo'])
      expect(await list(`-uapp -pb ${name}`)).toContain(
        `1044 (42000): Access denied for user 'app'@'%' to database '${name}'`,
      );
    expect(await list('-pa shpo')).toContain('ERROR 1049');
  });

  it('accepts no connection to template0', async () => {
    await start('template', POSTGRES, '');
    const open = (name: string) => lab.sh('template', `psql -U postgres -d ${name} -c "select 1"`);
    expect(await open('template0')).toContain('not currently accepting connections');
    expect(await open('template1')).toContain('1 row');
  });

  it('creates no MySQL user without a password', async () => {
    const fields = `image: mysql, ${env({ MYSQL_ROOT_PASSWORD: 'a', MYSQL_USER: 'app' })}`;
    expect(await start('no-user', fields, '')).toMatch(/^Running .*will not be created/);
    expect(await lab.sh('no-user', 'mysql -uapp -e "select 1"')).toContain('Access denied');
  });
});
