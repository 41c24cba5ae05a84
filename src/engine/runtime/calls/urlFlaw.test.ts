import { expect, it } from 'vitest';
import { urlFlaw } from './urlFlaw.ts';

it.each([
  ['postgresql://postgres:ab#cd@db:5432/postgres', 'password #'],
  ['postgresql://postgres:ab?cd@db/postgres', 'password ?'],
  ['redis://:50%off@cache', 'password %'],
  ['mongodb+srv://ann:a/b@db', 'password /'],
  ['amqp://ann:p@ss@queue', 'password @'],
  ['"http://api:8080"', 'quotes'],
  ['http:/api:8080', 'slashes'],
  ['https//api', 'slashes'],
  ['postgres:/ann:pw@db/shop', 'slashes'],
  ['http://api:80a/', 'host'],
  ['jdbc:mysql://db:shop', 'host'],
])('%s has a flaw: %s', (url, flaw) => expect(Object.values(urlFlaw(url)!).join(' ')).toBe(flaw));

it.each([
  'postgresql://postgres:ab%23cd@db:5432/postgres',
  'jdbc:postgresql://${DB_HOST:db}:${DB_PORT}/shop',
  'jdbc:sqlserver://db:1433;databaseName=shop;user=a@b',
  'mongodb://a:27017,b:27017/shop?appName=a@b',
  'mysql://ann:pw@tcp(db:3306)/shop',
  'http://api:8080/users/ann@example.com',
  'http://ann:$(PASSWORD)@api:{{ port }}/#top',
  'PLAINTEXT://:9092,CONTROLLER://:9093',
  'http://[::]:8080',
  'http://*:80',
  'mysql:/var/lib/mysql',
  'redis:6379',
  'unix:/run/app.sock',
  'sqlite:///:memory:',
  'docker://nginx:latest',
])('%s has none', (url) => expect(urlFlaw(url)).toBeUndefined());
