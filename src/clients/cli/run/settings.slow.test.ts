import { beforeAll, describe, expect, it } from 'vitest';
import { openCluster } from '../../library/openCluster.ts';
import { ownApp, ownObjects } from '../../../tooling/testing/ownApp.ts';
import type { Report } from './checkManifests.ts';
import { checkManifests } from './checkManifests.ts';

const DB = { image: 'postgres:17', port: 5432, env: { POSTGRES_PASSWORD: 'ab#cd' } };
const CLIENT = `{ apiVersion: v1, kind: Pod, metadata: { name: client }, spec: { containers: [{ name: c, image: nicolaka/netshoot, args: [sleep, 1d] }] } }`;

type Workloads = Parameters<typeof ownApp>[0];

/** Runs workloads strictly, each in a file of its name. */
function running(workloads: Workloads, more: Readonly<Record<string, string>> = {}) {
  const opened = openCluster({ controlPlanes: 1, nodes: 2 });
  const own = Object.entries(workloads).map(([name, w]) => [name, ownApp({ [name]: w })] as const);
  const files = [...Object.entries({ client: CLIENT, ...more }), ...own];
  let report: Report;
  beforeAll(async () => {
    const all = files.map(([name, text]) => ({ name, text }));
    report = await checkManifests(opened, all, { ms: 45_000, namespace: 'default', strict: true });
  });
  return {
    cluster: opened.cluster,
    findings: opened.findings,
    report: () => report,
    said: (name: string) =>
      [...report.problems, ...report.hints].flatMap((p) => (p.file === name ? p.sentence : [])),
    page: async (name: string) =>
      (await opened.cluster.kubectl(`exec client -- curl -s -w '%{http_code}' ${name}:8080`))
        .stdout,
  };
}

describe('a setting that the program may not be able to use', () => {
  const { report, said, page } = running(
    {
      db: DB,
      api: {},
      hash: { env: { DATABASE_URL: 'postgresql://postgres:ab#cd@db:5432/postgres' } },
      hidden: { more: { envFrom: [{ secretRef: { name: 'url' } }] } },
      react: { env: { REACT_APP_API_URL: 'http://api:8080' } },
      next: { env: { NEXT_PUBLIC_API_URL: 'http://api:8080' } },
      both: { env: { VITE_API_URL: 'http://api:8080', API_URL: 'http://api:8080' } },
      spring: { env: { URL: 'jdbc:postgresql://${DB_HOST}:5432/postgres', DB_HOST: 'db' } },
      binary: { more: { envFrom: [{ secretRef: { name: 'plain' } }] } },
      braces: { env: { DATABASE_URL: 'postgres://postgres:${DB_PASS}@db:5432/postgres' } },
      tls: { env: { API_URL: 'https://api:8080' } },
      slash: { env: { API_URL: 'http:/api:8080' } },
      local: { env: { DATABASE_URL: 'postgres://postgres:a@localhost:5432/postgres' } },
      ghost: { image: 'ghost:5', port: 2368, env: { DB_HOST: 'db' } },
    },
    {
      url: `{ apiVersion: v1, kind: Secret, metadata: { name: url }, stringData: { URL: 'amqp://a:b?c@example.com' } }`,
      plain: `{ apiVersion: v1, kind: Secret, metadata: { name: plain }, data: { password: password } }`,
    },
  );

  it('passes a strict run', () => expect(report()).toMatchObject({ ok: true, problems: [] }));

  it.each([
    ['hash', /for most clients. Write # as %23.$/],
    ['url', /Write # as %23, \? as %3F, /],
    ['react', /browser, which cannot resolve the name of a Service/],
    ['next', /works only in server code/],
    ['plain', /^password decodes to binary data.*stringData takes plain text/],
    ['braces', /^DATABASE_URL keeps \$\{DB_PASS\} as text.* only \$\(DB_PASS\)/],
    ['tls', /^API_URL uses https on a port that usually serves plain HTTP/],
    ['slash', /^The URL in API_URL needs :\/\//],
    ['local', /^The host in DATABASE_URL is the Pod itself/],
    ['ghost', /^ghost:5 does not read DB_HOST/],
  ])('gets a note in %s', (file, note) =>
    expect(said(file)).toEqual([expect.stringMatching(note)]),
  );

  it('gets no note where Spring resolves it', () => expect(said('spring')).toEqual([]));

  it.each([
    ['hash', /\ndid not call db:5432 \(DATABASE_URL\): the URL is not valid\n200$/],
    ['react', /^.*\ndid not call api:8080 \(REACT_APP_API_URL\): .* browser.*\n200$/],
    ['braces', /\(DATABASE_URL\): the port is open, but the login was not tried.*\n200$/],
    ['tls', /\(API_URL\): the port is open, but TLS was not tried\n200$/],
    ['both', /^.*\ncalled api:8080 \(API_URL\): 200\n200$/],
    ['spring', /^.*\ncalled db:5432 \(DB_HOST\): connected\n200$/],
  ])('is not claimed as a call by %s', async (name, text) =>
    expect(await page(name)).toMatch(text),
  );
});

describe('a setting that the program cannot use', () => {
  const kafka = { image: 'confluentinc/cp-kafka:7.6.0', port: 9092 };
  const [unlinked] = ownObjects('unlinked', { ...kafka, service: null });
  const { cluster, findings, report, said, page } = running(
    {
      db: DB,
      later: { env: { URL: 'jdbc:postgresql://$(DB_HOST):5432/postgres', DB_HOST: 'db' } },
      login: { env: { DB_HOST: 'db', DB_USER: 'postgres', DB_PASSWORD: '$(PGPW)' } },
      user: { env: { DB_HOST: 'db', DB_USER: '$(PGUSER)', DB_PASSWORD: 'ab#cd' } },
      cache: { image: 'redis:7', port: 6379 },
      local: { env: { REDIS_URL: 'redis://localhost:6379' } },
      short: { ...DB, env: { POSTGRES_PASS: 's3cret' } },
      blog: { image: 'wordpress:6', port: 80, env: { DB_HOST: 'db', WORDPRESS_DB_USER: 'wp' } },
      kafka,
      own: { ...kafka, env: { KAFKA_PORT: '9092' } },
      neo4j: { image: 'neo4j:5', port: 7687 },
      old: { image: 'neo4j:4.4', port: 7687 },
      maria: {
        image: 'mariadb:11',
        port: 3306,
        env: { MARIADB_ROOT_PASSWORD: 'a', MARIADB_ROOT_PASSWORD_HASH: 'b' },
      },
    },
    {
      unlinked: JSON.stringify(unlinked).replace('"containers"', '"enableServiceLinks":false,$&'),
    },
  );

  it.each([
    ['later', /^URL keeps \$\(DB_HOST\) as text: DB_HOST is defined later/],
    ['login', /^DB_PASSWORD keeps \$\(PGPW\) as text/],
    ['user', /^DB_USER keeps \$\(PGUSER\) as text/],
    ['local', /^REDIS_URL refers to localhost/],
    ['kafka', /KAFKA_PORT, which the Service kafka adds. Set enableServiceLinks: false/],
    ['own', /does not start while KAFKA_PORT is set/],
    ['maria', /both MARIADB_ROOT_PASSWORD_HASH and MARIADB_ROOT_PASSWORD are set/],
    ['neo4j', /NEO4J_PORT_7687_TCP_PORT, which the Service neo4j adds/],
  ])('is one problem in %s', (file, problem) =>
    expect(said(file)).toEqual([expect.stringMatching(problem)]),
  );

  it('is none without Service links, or for a version that only warns', () => {
    const available = report().workloads.flatMap((w) => (w.available ? w.key.split('/')[2] : []));
    expect(available).toEqual([
      'client',
      'unlinked',
      'db',
      'later',
      'login',
      'user',
      'cache',
      'local',
      'blog',
      'old',
    ]);
    expect(report().problems).toHaveLength(10);
  });

  it.each([
    ['later', /^.*\ncannot call the address in URL: it contains \$\(DB_HOST\)\n502$/],
    ['login', /rejects the login\n500$/],
    ['user', /rejects the login\n500$/],
  ])('fails the requests of %s', async (name, text) => expect(await page(name)).toMatch(text));

  it.each([
    ['short', 'POSTGRES_PASSWORD'],
    ['blog', 'WORDPRESS_DB_HOST'],
  ])('can be renamed in %s', (name, value) => {
    const problem = findings().find(({ object }) => object.endsWith(`/${name}`));
    const path = ['spec', 'template', 'spec', 'containers', 0, 'env', 0, 'name'];
    expect(problem).toMatchObject({ remedy: { edits: [{ path, value }] } });
  });

  it('is no problem once it is corrected', async () => {
    await cluster.kubectl(
      `patch deploy kafka -p '{"spec":{"template":{"spec":{"enableServiceLinks":false}}}}'`,
    );
    await cluster.kubectl('set env deploy/login DB_PASSWORD=ab#cd');
    await cluster.advance('20s');
    expect((await cluster.problems()).map(({ object }) => object).join()).not.toMatch(
      /kafka|login/,
    );
  });
});

describe('a variable with the prefix of its image', () => {
  const neo4j = { image: 'neo4j:5.26', port: 7687 };
  const login = { NEO4J_AUTH: 'neo4j/long-password' };
  const { said, cluster } = running({
    graph: { ...neo4j, env: { ...login, NEO4J_PASSWORD: 'long-password' } },
    tuned: {
      ...neo4j,
      env: { ...login, NEO4J_PLUGINS: '[]', NEO4J_URI: '', NEO4J_db_tx_timeout: '1s' },
    },
    wordpress: { image: 'wordpress:6', port: 80 },
    early: { image: 'wordpress:5.6', port: 80 },
  });
  const status = async (name: string) =>
    (await cluster.kubectl(`exec client -- curl -so /dev/null -w '%{http_code}' ${name}`)).stdout;

  it('stops Neo4j if it is neither a setting nor one of its own', () => {
    expect(said('graph')).toEqual([
      expect.stringMatching(/NEO4J_PASSWORD is set.* use NEO4J_AUTH/),
    ]);
    expect(said('tuned')).toEqual([]);
  });

  it('makes WordPress 5.7 and later call its default database, also if a Service adds it', async () => {
    expect([await status('wordpress'), await status('early')]).toEqual(['500', '302']);
  });
});
