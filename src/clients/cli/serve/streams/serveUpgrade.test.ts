import { beforeAll, expect, it } from 'vitest';
import { TestServer } from '../../../../tooling/testing/TestServer.ts';

const CORE = '/api/v1/namespaces/default';

let server: TestServer;

beforeAll(async () => {
  server = await TestServer.start();
  await server.post(
    `${CORE}/pods`,
    '{metadata: {name: web}, spec: {containers: [{name: db, image: redis, args: [--bind, 127.0.0.1, --requirepass, a]}]}}',
  );
  await server.until(`${CORE}/pods`, /"ready":true/);
  return () => server.stop();
}, 120_000);

it('carries a watch and a log over a WebSocket', async () => {
  const [event] = await server.messages(
    `${CORE}/services?watch=1&timeoutSeconds=1`,
    'base64.binary.k8s.io',
  );
  expect(JSON.parse(event!)).toHaveProperty('object.metadata.name', 'kubernetes');
  const path = `${CORE}/pods/web/log?container=db`;
  const log = String((await server.send(path)).bytes);
  expect(await server.messages(path, 'binary.k8s.io')).toEqual([log]);
  expect(await server.messages(path, 'base64.binary.k8s.io')).toEqual([btoa(log)]);
  await expect(server.messages(`${CORE}/pods/none/log`, 'binary.k8s.io')).rejects.toThrow('404');
});

it("forwards Redis commands to a Pod's loopback, and ends at an oversized one", async () => {
  const get = '*2 $3 GET $1 k ';
  const sent = [`${get}*2 $4 AUTH $1 a ${get}*3 $3 S`, `ET $1 k $3 둘 ${get}*1 $9999999 `];
  const messages = await server.messages(
    `${CORE}/pods/web/portforward?ports=6379`,
    'v4.channel.k8s.io',
    sent.map((part) => `\0${part.replaceAll(' ', '\r\n')}`),
  );
  expect(messages.slice(2).map((m) => m.slice(1))).toEqual([
    '-NOAUTH Authentication required.\r\n',
    '+OK\r\n',
    '$-1\r\n',
    '+OK\r\n',
    '$3\r\n둘\r\n',
    expect.stringContaining('Redis protocol error'),
  ]);
});

const EXEC = `${CORE}/pods/web/exec?stdin=1&stdout=1&command=sh&command=-c&command=${encodeURIComponent('read a; echo $a; exit 3')}`;

it.each([
  [[], '\0hi\n', ['\x01', '\x01hi\n'], /^.command terminated/],
  [
    ['base64.channel.k8s.io', 'v4.channel.k8s.io'],
    `0${btoa('hi\n')}`,
    ['1', `1${btoa('hi\n')}`],
    /^3Y29tbWFuZCB0/,
  ],
  [['v4.base64.channel.k8s.io'], `0${btoa('hi\n')}`, ['1', `1${btoa('hi\n')}`], /^3eyJ/],
])('runs a command with the subprotocols %j', async (protocols, input, output, status) => {
  expect(await server.messages(EXEC, protocols, [input])).toEqual([
    ...output,
    expect.stringMatching(status),
  ]);
});

it('takes a token from a subprotocol', async () => {
  const bearer = (token: string): string =>
    `base64url.bearer.authorization.k8s.io.${Buffer.from(token).toString('base64url')}`;
  const own = bearer(server.credentials.adminToken);
  const run = (...protocols: string[]) => server.messages(EXEC, protocols, ['\0hi\n'], '');
  expect(await run(own, 'v4.channel.k8s.io')).toContain('\x01hi\n');
  await expect(run('v4.channel.k8s.io')).rejects.toThrow('403');
  await expect(run(bearer('wrong'), 'v4.channel.k8s.io')).rejects.toThrow('401');
  await expect(run(own)).rejects.toThrow('401');
  await expect(run(own, bearer('second'), 'v4.channel.k8s.io')).rejects.toThrow('401');
});
