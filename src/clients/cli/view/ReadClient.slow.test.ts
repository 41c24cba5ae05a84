import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { AddressInfo, Socket } from 'node:net';
import { createServer } from 'node:net';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { loopbackOnly } from '../../../tooling/testing/loopbackOnly.ts';
import { MockApi } from '../../../tooling/testing/MockApi.ts';
import { loadLogin } from './login/loadLogin.ts';
import type { Read } from './ReadClient.ts';
import { ReadClient } from './ReadClient.ts';
import { openCluster } from './ViewedCluster.ts';

loopbackOnly();

let api: MockApi;
beforeAll(async () => void (api = await MockApi.start()));
afterEach(() => {
  api.reset();
  vi.useRealTimers();
});
afterAll(() => api.stop());

/** Returns a client that notes its waits instead of waiting. */
function clientFor(user?: object, cluster?: object) {
  const waits: number[] = [];
  const warnings: string[] = [];
  const client = new ReadClient(
    loadLogin(api.write('config', api.kubeconfig(cluster, user)), undefined),
    (text) => void warnings.push(text),
    async (ms) => void waits.push(ms),
  );
  const read = (changes: Partial<Read> = {}) =>
    client.text({ path: '/api', idleMs: 60_000, signal: new AbortController().signal, ...changes });
  return { client, read, waits, warnings };
}

describe('a busy server', () => {
  function refuse(times: number, status: number, retryAfter?: string): void {
    const headers = retryAfter === undefined ? {} : { 'Retry-After': retryAfter };
    api.answer = (_, response) => {
      if (api.requests.length > times) response.end('{}');
      else response.writeHead(status, headers).end('{"message":"busy"}');
    };
  }

  it.each([429, 503])('is asked again after the Retry-After of a %i', async (status) => {
    refuse(10, status, '2');
    const { read, waits } = clientFor();
    expect(await read()).toBe('{}');
    expect(waits).toEqual(Array(10).fill(2000));
  });

  it.each([
    [429, '60', undefined, 11],
    [429, '1', 0, 1],
    [429, '61', undefined, 1],
    [429, undefined, undefined, 1],
    [429, 'tomorrow', undefined, 1],
    [403, '1', undefined, 1],
  ])(
    'fails with %i, Retry-After %s and retries %s after %i requests',
    async (code, after, retries, count) => {
      refuse(Infinity, code, after);
      await expect(clientFor().read({ retries })).rejects.toMatchObject({ code, message: 'busy' });
      expect(api.requests).toHaveLength(count);
    },
  );

  it('is asked again after it has reset the connection', async () => {
    api.answer = (_, response) =>
      api.requests.length > 1 ? response.end('{}') : response.destroy();
    const { read, waits } = clientFor();
    expect([await read(), waits]).toEqual(['{}', [1000]]);
    api.answer = (_, response) => response.destroy();
    await expect(read({ retries: 1 })).rejects.toMatchObject({ code: 'ECONNRESET' });
  });

  it('is read completely when it refuses every kind twice', async () => {
    api.answer = ({ url }, response) => {
      const count = api.requests.filter((request) => request.url === url).length;
      response.writeHead(count > 2 ? 200 : 429, { 'Retry-After': '1' }).end('{}');
    };
    const { status } = await openCluster(clientFor().client, undefined, false);
    expect(status).toMatchObject({ state: 'live', unreadable: [] });
  });
});

describe('a login plugin', () => {
  const running = (script: string, ...args: readonly string[]) => ({
    exec: { command: process.execPath, args: ['-e', script, ...args] },
  });

  /** The token of this plugin is the number of its runs. */
  function counting(expirationTimestamp?: string) {
    const file = api.write('runs', '');
    const script = `fs.appendFileSync(process.argv[1], 'x');
      const token = String(fs.statSync(process.argv[1]).size);
      console.log(JSON.stringify({ status: { token, ...${JSON.stringify({ expirationTimestamp })} } }))`;
    return { ...clientFor(running(script, file)), runs: () => readFileSync(file).length };
  }

  function acceptOnly(token: string): void {
    api.answer = ({ headers }, response) =>
      response.writeHead(headers.authorization === `Bearer ${token}` ? 200 : 401).end('{}');
  }

  it('runs again after a 401, once for all requests', async () => {
    acceptOnly('2');
    const { read, runs } = counting('2999-01-01T00:00:00Z');
    expect(await Promise.all([read(), read(), read()])).toEqual(['{}', '{}', '{}']);
    expect(runs()).toBe(2);
  });

  it('runs every 10 s while the server keeps refusing', async () => {
    vi.useFakeTimers({ toFake: ['Date'] });
    acceptOnly('3');
    const { read, runs } = counting();
    await expect(read()).rejects.toMatchObject({ code: 401 });
    vi.advanceTimersByTime(9999);
    await expect(read()).rejects.toMatchObject({ code: 401 });
    expect(runs()).toBe(2);
    vi.advanceTimersByTime(1);
    expect([await read(), runs()]).toEqual(['{}', 3]);
  });

  it('runs again when its token expires, and not before', async () => {
    vi.useFakeTimers({ toFake: ['Date'] });
    const { read, runs } = counting(new Date(Date.now() + 600_000).toISOString());
    const seen = [];
    for (const ms of [0, 599_999, 1]) {
      vi.advanceTimersByTime(ms);
      await read();
      seen.push(runs());
    }
    expect(seen).toEqual([1, 1, 2]);
  });

  it('is not needed for a token file, which is read again after a 401', async () => {
    const { read } = clientFor({ tokenFile: api.write('token', 'old') });
    await read();
    acceptOnly('new');
    api.write('token', 'new');
    expect(await read()).toBe('{}');
  });

  it.each<[object, RegExp]>([
    [
      { exec: { command: 'kubarium-no-such-plugin', installHint: 'Ask your administrator.' } },
      /^login: the plugin kubarium-no-such-plugin is not installed\nAsk your administrator\.$/,
    ],
    [{ exec: { command: './config' } }, /cannot be started|is not installed|^login: spawn/],
    [{ exec: {} }, /has no command$/],
    [{ exec: { command: process.execPath, interactiveMode: 'Always' } }, /needs a terminal/],
    [running('process.exit(3)'), /exited with 3$/],
    [running('console.log("secret")'), /printed no credential$/],
    [running('console.log(\'{"status":{}}\')'), /printed no credential$/],
  ])('fails at once and leaves no timer: %j', async (user, warning) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const { read, warnings } = clientFor(user);
    await expect(read()).rejects.toThrow('the login failed; the terminal says why');
    expect([warnings, vi.getTimerCount()]).toEqual([[expect.stringMatching(warning)], 0]);
  });

  /** Starts a plugin that stays connected to the test until it is stopped. */
  async function startHanging() {
    const server = createServer().listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const port = String((server.address() as AddressInfo).port);
    const parts = clientFor(running("net.connect(+process.argv[1], '127.0.0.1')", port));
    const failure = parts.read().catch((error: Error) => error.message);
    const [socket] = (await once(server, 'connection')) as [Socket];
    const stopped = new Promise((resolve) => socket.on('error', resolve).on('close', resolve));
    return { ...parts, ended: Promise.all([failure, stopped]) };
  }

  it('is stopped after a minute', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const { ended, warnings } = await startHanging();
    vi.advanceTimersByTime(60_000);
    await ended;
    expect(warnings).toEqual([expect.stringContaining('did not finish within 60 s')]);
  });

  it('is stopped without a warning when the client closes', async () => {
    const { client, ended, warnings } = await startHanging();
    client.close();
    expect([(await ended)[0], warnings]).toEqual([expect.stringContaining('login failed'), []]);
  });
});

describe.each(['http', 'https', 'socks5'])('a silent %s proxy', (protocol) => {
  async function silentProxy() {
    const server = createServer((socket) => socket.on('error', () => undefined).resume());
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const url = `${protocol}://127.0.0.1:${(server.address() as AddressInfo).port}`;
    return { server, url, ...clientFor(undefined, { 'proxy-url': url }) };
  }

  it('fails the request after the idle time', async () => {
    const { read, url } = await silentProxy();
    await expect(read({ idleMs: 20 })).rejects.toThrow(`proxy ${url}: no answer within 0.02 s`);
  });

  it('loses its connection when the request is aborted', async () => {
    const { read, server } = await silentProxy();
    const stop = new AbortController();
    const failure = read({ signal: stop.signal }).catch((error: Error) => error.message);
    const [socket] = (await once(server, 'connection')) as [Socket];
    await once(socket, 'data');
    stop.abort();
    await new Promise((resolve) => socket.on('close', resolve));
    expect(await failure).toContain('aborted');
  });
});
