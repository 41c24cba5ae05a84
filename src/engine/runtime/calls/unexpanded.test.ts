import { expect, it } from 'vitest';
import { unexpandedIn } from './unexpanded.ts';

const found = (env: Record<string, string>, args: readonly string[] = []): string =>
  unexpandedIn({ env, command: [], args })
    .map(({ literal, part }) => `${part} ${literal}`)
    .join(', ');

it.each<[Record<string, string>, string]>([
  [{ A: 'jdbc:postgresql://$(DB_HOST):5432/shop' }, 'address $(DB_HOST)'],
  [{ A: 'mongodb://$(U):$(P)@db/$(D)' }, 'user $(U), password $(P), address $(D)'],
  [{ A: '$(HOST):9092' }, 'address $(HOST)'],
  [{ REDIS_HOST: '$(cache)' }, 'address $(cache)'],
  [{ DB_HOST: 'db', DB_PORT: '$(P)' }, 'address $(P)'],
  [
    { DB_PASSWORD: '$(P)', PGUSER: '$(U)', DB_NAME: '$(D)' },
    'password $(P), user $(U), database $(D)',
  ],
  [{ A: 'Server=$(H);Password=$(P)' }, 'address $(H), password $(P)'],
  [{ JAVA_OPTS: '-Xmx$(HEAP) -Ddb.password=$(P)' }, 'password $(P)'],
  [{ A: 'redis://cache:tcp://10.96.0.9:6379/0' }, 'address tcp://10.96.0.9:6379'],
  [{ DB_HOST: '$(H)', URL: 'http://$(H)/' }, 'address $(H)'],
  [{ URL: 'jdbc:postgresql://${DB_HOST}/shop', DB_PASSWORD: '${P}' }, ''],
  [{ GREETING: 'Hello $(NAME)', PATH: '$(PATH):/app', PORT: '$(P)', BYPASS: '$(B)' }, ''],
  [{ DB_PORT: 'tcp://10.96.0.9:5432', URL: 'jdbc:h2:tcp://10.96.0.9:9092/shop' }, ''],
  [{ SCRIPT: 'curl http://$(hostname):80', LINES: 'a\ncurl http://$(H)' }, ''],
])('%j: %s', (env, expected) => expect(found(env)).toBe(expected));

it.each([
  [['--requirepass', '$(PASSWORD)'], 'password $(PASSWORD)'],
  [['--db-host=$(H)', '--text', '$(T)'], 'address $(H)'],
  [['sh', '-c', 'curl http://$(H)'], ''],
  [['--join=$(hostname):26257'], ''],
])('%j: %s', (args, expected) => expect(found({}, args)).toBe(expected));

it('leaves a value to a script that evaluates it', () => {
  expect(found({ URL: 'http://$(hostname)' }, ['sh', '-c', 'eval curl $URL'])).toBe('');
});
