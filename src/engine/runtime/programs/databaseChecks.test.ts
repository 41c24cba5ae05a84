import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../testing/PodLab.ts';

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
});

const env = (variables: Readonly<Record<string, string>>): string =>
  `env: ${JSON.stringify(Object.entries(variables).map(([name, value]) => ({ name, value })))}`;

const POSTGRES = `image: postgres:16, ${env({ POSTGRES_PASSWORD: 'a' })}`;
const ROOT = env({ MYSQL_ROOT_PASSWORD: 'a' });
const PLUGIN = `${ROOT}, args: [--default-authentication-plugin=mysql_native_password]`;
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
      'mongo-half',
      `image: mongo, ${env({ MONGO_INITDB_ROOT_USERNAME: 'a' })}`,
      '',
      /^Failed .*both must be specified/s,
    ],
    [
      'mongo-own',
      'image: mongo, securityContext: { readOnlyRootFilesystem: true }',
      '',
      /^Running/,
    ],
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
