import { describe, expect, it } from 'vitest';
import { hostsIn } from './hostsIn.ts';

/** `?` marks a word that is a host only if a Service has its name. */
const found = (text: string, name?: string): string =>
  hostsIn(text, name)
    .map(({ host, port, certain }) => `${host}${port ? `:${port}` : ''}${certain ? '' : '?'}`)
    .join(' ');

describe('hosts in a text', () => {
  it.each([
    ['REDIS_HOST', 'redis', 'redis'],
    ['API', 'http://api.shop/v1', 'api.shop'],
    ['DATABASE_URL', 'postgres://ann:pw@db:5432/shop?sslmode=disable', 'db:5432'],
    ['DSN', 'jdbc:mysql://db.data.svc.cluster.local/shop', 'db.data.svc.cluster.local'],
    ['DSN', 'ann:pw@tcp(mysql:3306)/shop', 'mysql:3306'],
    ['BROKERS', 'kafka-0.kafka:9092,kafka-1.kafka:9092', 'kafka-0.kafka:9092 kafka-1.kafka:9092'],
    ['MONGO_SERVER', 'mongo', 'mongo'],
    ['WEB_SERVER', 'puma', 'puma?'],
    ['DSN', 'Server=tcp:sql,1433;Database=shop;User Id=sa', 'sql:1433'],
    ['DSN', 'host=db port=5432 user=ann dbname=shop', 'db:5432'],
    ['DSN', 'jdbc:oracle:thin:@ora:1521/shop', 'ora:1521'],
    ['DSN', 'mysql+pymysql://$(USER):$(PW)@my_db/shop', 'my_db'],
    ['DB_HOST', '$(DB_SERVICE_HOST)', ''],
    ['DB_HOST', 'YOUR_DATABASE', 'your_database'],
    ['TRUST_HOST', 'true', ''],
    ['HOST', '0.0.0.0', ''],
    ['POSTGRES_USER', 'postgres', ''],
    ['POSTGRES_PASS', 's3cret', ''],
    ['DB_PASSWORD', 'my.secret', ''],
    ['API_TOKEN', 'ann:5432', ''],
    ['DB_USER', 'ann.lee', ''],
    ['URL_USER', 'http://users', 'users'],
    ['FASTCGI_PASS', 'php:9000', 'php:9000'],
    ['OTEL_SERVICE_NAME', 'api', ''],
    ['GREETING', 'the api is up', ''],
    ['IMAGE', 'redis:7', ''],
    ['BUCKET', 's3://api/files', ''],
  ])('%s=%s', (name, text, hosts) => expect(found(text, name)).toBe(hosts));

  it.each([
    ['proxy_pass http://api:8080/;', 'api:8080'],
    ['upstream pool {\n server api:80;\n}\nproxy_pass http://pool;', 'api:80'],
    ['server_name api;\nlocation /api/ { root html; }', ''],
    ['db_pass = s3cret', ''],
    ['# proxy_pass http://old;', ''],
    ['{"host": "db", "user": "api"}', 'db'],
    ['worker --redis-host=cache --queue api', 'cache'],
    ['until nslookup db; do echo waiting for api; done', 'db?'],
  ])('%j', (text, hosts) => expect(found(text)).toBe(hosts));
});

it('takes no host from the argument after a shell variable', () => {
  expect(hostsIn('PORT=$(port_of "$HOSTNAME" "CACHE")')).toEqual([]);
});
