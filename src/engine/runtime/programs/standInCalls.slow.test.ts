import { beforeAll, describe, expect, it } from 'vitest';
import { createCluster } from '../../../clients/library/library.ts';
import { callingServices, ownApp } from '../../../tooling/testing/ownApp.ts';
import { PodLab } from '../../../tooling/testing/PodLab.ts';

let lab: PodLab;
const curl = (url: string): Promise<string> => lab.sh('client', `curl -s -w '%{http_code}' ${url}`);

beforeAll(async () => {
  lab = await PodLab.create();
  await lab.configure('settings', { DB_HOST: 'db', DB_PORT: '5432', MAIL_HOST: 'mail' });
  const readinessProbe = { httpGet: { port: 8080 }, periodSeconds: 1, failureThreshold: 1 };
  const app = ownApp({
    web: { more: { args: ['--backend=http://api:8080/items'] } },
    api: { more: { envFrom: [{ configMapRef: { name: 'settings' } }], readinessProbe } },
    db: { image: 'postgres:16', port: 5432, env: { POSTGRES_PASSWORD: 'a' } },
  });
  await lab.apply(`${app}---\n${callingServices(4)}`, '20s');
});

describe('[KU93] a stand-in', () => {
  it('makes its calls once for one request, also in a cycle', async () => {
    expect(await curl('app-0:8080')).toMatch(/called app-3:8080 \(APP_3_URL\): 200\n200$/);
    const requests = async (n: number) =>
      (await lab.kubectl(`logs -l app=app-${n}`)).match(/GET/g)?.length;
    expect([await requests(0), await requests(1), await requests(2), await requests(3)]).toEqual([
      2, 1, 2, 2,
    ]);
  });

  it('continues its calls from a snapshot', async () => {
    await lab.kubectl('run load --image=fortio/fortio -- load -qps 20 -t 5s http://app-0:8080');
    await lab.cluster.advance('4s');
    const copy = await createCluster({ controlPlanes: 1, nodes: 2 });
    await copy.restore(await lab.cluster.snapshot());
    await Promise.all([lab.cluster.advance('4s'), copy.advance('4s')]);
    expect(await copy.hash()).toBe(await lab.cluster.hash());
    const log = await lab.kubectl('logs -l app=app-1 --tail=200');
    expect(log.match(/" 200/g)?.length).toBeGreaterThan(50);
    await lab.kubectl('delete pod load --now');
  });

  it('answers 502 when a call fails, but passes its probes', async () => {
    expect(await curl('web:8080')).toMatch(/called api:8080 \(args\): 200\n200$/);
    expect(await curl('api:8080')).toMatch(/api-\S+\ncalled db:5432 \(DB_HOST\): connected\n200$/);
    await lab.kubectl('scale deploy db --replicas=0');
    await lab.cluster.advance('10s');
    expect(await curl('web:8080')).toMatch(/cannot call api:8080 \(args\): it answers 502\n502$/);
    const log = await lab.kubectl('logs deploy/api');
    expect(log).toContain('"GET /items HTTP/1.1" 502');
    expect(log).toContain('stand-in: cannot call db:5432 (DB_HOST): connection refused');
    expect(await curl('api:8080/healthz')).toMatch(/200$/);
    expect(await lab.kubectl('get deploy api')).toContain('1/1');
  });

  it('calls a host that means a workload, and none that means nothing', async () => {
    await lab.kubectl('delete service db');
    await lab.cluster.advance('40s');
    expect(await curl('api:8080')).toMatch(/db:5432 \(DB_HOST\): no such host\n502$/);
    await lab.kubectl('delete deploy db');
    expect(await curl('api:8080')).toMatch(/^Stand-in .*\n200$/);
  });
});

describe('[KU101] an application of the catalogue', () => {
  it('fails until the database that it is given answers', async () => {
    await lab.kubectl('create service clusterip posts --tcp 3306');
    await lab.start(
      'blog',
      '{ image: wordpress, env: [{ name: WORDPRESS_DB_HOST, value: posts }, { name: WORDPRESS_DB_USER, value: root }, { name: WORDPRESS_DB_PASSWORD, value: a }, { name: WORDPRESS_DB_NAME, value: mysql }] }',
    );
    expect(await lab.get('blog')).toMatch(/^500 .*cannot call posts:3306 \(WORDPRESS_DB_HOST\)/s);
    await lab.start('posts', '{ image: mysql:8, env: [{ name: MYSQL_ROOT_PASSWORD, value: a }] }');
    expect(await lab.get('blog')).toBe('302');
  });
});
