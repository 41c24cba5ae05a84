import { expect, it } from 'vitest';
import { clientHosts } from './clientHosts.ts';

const found = (script: string): string =>
  clientHosts(script, new Map([['TARGET', 'db']]))
    .map(({ host, port }) => `${host}:${port}`)
    .join();

it.each([
  ['sh -c mysql -h db -uroot -psecret -e "select 1; select 2"', 'db:0'],
  ['mysqldump -hdb -P 3307 shop > /backup/all.sql', 'db:3307'],
  ['/bin/bash -ec date\nPGPASSWORD=x pg_dump \\\n --host="${TARGET}" -p 5433 | gzip', 'db:5433'],
  ['mongodump --uri=mongodb://db/shop', 'db:27017'],
  ['curl -H "Host: shop" -X POST http://api:8080/run && wget -qO- web', 'api:8080,web:80'],
  ['curl api || curl spare', 'api:80'],
])('finds the hosts of %j', (script, hosts) => expect(found(script)).toBe(hosts));

it.each([
  'echo curl http://api',
  'echo "then; curl http://api"',
  '# curl http://api',
  'df -h data',
  'psql -h /var/run/postgresql',
  'TARGET=other; mysql -h $TARGET',
  'mysql -h db-$NUMBER',
  'if [ -n "$NOTIFY" ]; then\ncurl http://api\nfi',
  'curl --resolve api:80:10.96.0.9 http://api',
  'curl -d http://api $HOOK',
  'wget -O page $URL',
  'cat <<END\ncurl http://api\nEND',
])('finds none in %j', (script) => expect(found(script)).toBe(''));
