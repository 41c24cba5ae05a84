import { describe, expect, it } from 'vitest';
import { ownObjects } from '../../../tooling/testing/ownApp.ts';
import { templateOf, WORKLOAD_RESOURCES } from '../../api/helpers/podTemplate.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { namedHosts } from './namedHosts.ts';
import { namespacedKey, lookupIn } from './ObjectLookup.ts';

const DB = ownObjects('db', { image: 'postgres:16', port: 5432 });
const set = (serviceName: string) => ({
  kind: 'StatefulSet',
  metadata: { name: 'kv', namespace: 'default' },
  spec: { serviceName, replicas: 1 },
});
const KV = ownObjects('kv', { port: 6379, service: { clusterIP: 'None' } }).slice(1);

/** Returns the verdicts on the hosts of `api`: `host:port` if it is called, and what it means. */
function judged(own: Parameters<typeof ownObjects>[1], others: readonly object[] = DB): string {
  const all = [...ownObjects('api', own), ...others] as KubeObject[];
  const objects = lookupIn({
    get: (key) => all.find((o) => namespacedKey(o) === key),
    list: (resource) =>
      all.filter(
        (o) => (WORKLOAD_RESOURCES.get(o.kind!) ?? `${o.kind!.toLowerCase()}s`) === resource,
      ),
  });
  return namedHosts(objects, 'default', templateOf(all[0]!)!)
    .map(
      ({ host, calledPort, meant }) =>
        `${host}${calledPort ? `:${calledPort}` : ' not called'}${meant ? ` means ${meant.is} ${meant.object.split('/')[2]}` : ''}`,
    )
    .join(', ');
}

describe('[KU92] a named host', () => {
  it.each<[Record<string, string>, string]>([
    [{ DB_HOST: 'db' }, 'db:5432'],
    [{ DB_HOST: 'db', DB_PORT: '5433' }, 'db:5433'],
    [{ HOST: 'db', PORT: '5432' }, 'db:5432'],
    [{ URL: 'jdbc:postgresql://db/shop' }, 'db:5432'],
    [{ DB_HOST: 'dbb' }, 'dbb:5432 means service db'],
    [{ DB_HOST: 'db-service' }, 'db-service:5432 means service db'],
    [{ DB_HOST: 'postgres' }, 'postgres:5432 means service db'],
    [{ DB_HOST: 'store', DB_PORT: '5432' }, 'store:5432 means service db'],
    [{ DB_HOST: 'localhost' }, 'localhost:5432 means service db'],
    [{ URL: 'postgres://a:b@127.0.0.1/shop' }, '127.0.0.1:5432 means service db'],
    [{ DB_HOST: 'db', OLD_HOST: 'postgres' }, 'db:5432, postgres not called'],
    [{ MAIL_ADDR: 'mail:25' }, 'mail not called'],
    [{ SELF_URL: 'http://api:8080' }, 'api not called'],
    [{ URL: 'https://example.com', HOST: '0.0.0.0', METRICS_URL: 'http://localhost:8080' }, ''],
    [{ CORS_ORIGIN: 'http://db:5432', VITE_API: 'http://localhost:5432', HOSTNAME: 'db' }, ''],
  ])('%j: %s', (env, verdict) => expect(judged({ env })).toBe(verdict));

  describe('in a ConfigMap that several workloads take whole', () => {
    const whole = { envFrom: [{ configMapRef: { name: 'urls' } }] };
    const cartAndDb = { CART_ADDR: 'cart:8080', DB_HOST: 'db' };
    const few = { ...cartAndDb, API_ADDR: 'api:8080' };
    const all = { ...few, WEB_ADDR: 'web:8080', MAIL_ADDR: 'mail:8080' };
    const among = (data: object, more: object = whole) => [
      { kind: 'ConfigMap', metadata: { name: 'urls', namespace: 'default' }, data },
      ...ownObjects('web', { more }),
      ...ownObjects('cart'),
      ...ownObjects('mail'),
      ...DB,
    ];

    it('is no call of a workload that is listed too, unless it is a database', () => {
      expect(judged({ more: whole }, among(all))).toBe('db:5432');
      expect(judged({ more: whole, port: 6379 }, among(all))).toBe('');
    });

    it('is a call if fewer than four applications are listed, but not of a database', () => {
      const three = among({ ...few, WEB_ADDR: 'web:8080' });
      expect(judged({ more: whole }, three)).toBe('cart:8080, db:5432, api not called, web:8080');
      expect(judged({ more: whole, port: 6379 }, three)).toBe('');
    });

    it('is a call of a workload that is not listed, is the only user, or picks the key', () => {
      const valueFrom = { configMapKeyRef: { name: 'urls', key: 'CART_ADDR' } };
      const picking = { ...whole, env: [{ name: 'CART_ADDR', valueFrom }] };
      expect([
        judged({ more: whole }, among(cartAndDb)),
        judged({ more: whole }, among(all, {})),
        judged({ more: picking }, among(all)),
      ]).toEqual([
        'cart:8080, db:5432',
        'cart:8080, db:5432, api not called, web:8080, mail:8080',
        'cart:8080, db:5432',
      ]);
    });

    it('is still reported if it is misspelled', () => {
      expect(judged({ more: whole }, among({ ...all, PAY_ADDR: 'cartt:8080' }))).toBe(
        'db:5432, cartt:8080 means service cart',
      );
    });
  });

  it.each<[Record<string, string>, string]>([
    [{ DB_HOST: 'db', URL: 'postgres://$(DB_HOST):5432/shop' }, 'db not called, db not called'],
    [{ URL: 'postgres://store1/shop' }, 'store1 not called'],
    [{ URL: 'postgres://db:3306/shop' }, 'db not called'],
    [{ REDIS_HOST: 'store1' }, 'store1 not called'],
    [{ URL: 'postgres://web1/shop' }, 'web1 not called'],
    [{ URL: 'mysql://store1/shop' }, 'store1:3306 means service store'],
    [{ DB_HOST: 'db' }, 'db:3306 means service store'],
  ])('means only a server of its own kind: %j', (env, verdict) => {
    const others = [
      ...ownObjects('store', { image: 'mysql:8.4', port: 3306 }),
      ...ownObjects('web'),
    ];
    expect(judged({ env }, others)).toBe(verdict);
  });

  it('means a workload without a Service', () => {
    expect(judged({ env: { DB_HOST: 'postgres' } }, DB.slice(0, 1))).toBe(
      'postgres:80 means workload db',
    );
  });

  it('is a Pod only below the serviceName of its StatefulSet', () => {
    const env = { REDIS_HOST: 'kv-0.kv', PEER_HOST: 'kv-1.kv' };
    expect(judged({ env }, [set('kv'), ...KV])).toBe('kv-0.kv:6379, kv-1.kv not called');
    expect(judged({ env }, [set('kvv'), ...KV])).toMatch(/^kv-0.kv:80 means subdomain kv/);
  });

  it('is replaced by calls= in the annotation', () => {
    const env = { DB_HOST: 'postgres' };
    expect(judged({ env, annotation: 'calls=none' })).toBe('');
    expect(judged({ env, annotation: 'calls=db,http://mail/send' })).toBe('db:5432, mail:80');
  });
});
