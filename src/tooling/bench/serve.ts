import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { createServerCertificate } from '../../clients/cli/serve/auth/certificates.ts';
import { loadCredentials } from '../../clients/cli/serve/auth/credentials.ts';
import { figure, median, print } from './Figure.ts';

const CLIENTS = 8;
const ROUNDS = 5;
const maps = (namespace: string): string => `/api/v1/namespaces/${namespace}/configmaps`;

/** Is loaded into both servers, and answers the messages `cpu` and `heap`. */
const PROBE = `data:text/javascript,process.on('message', (m) => {
  if (m === 'heap') gc();
  const { user, system } = process.cpuUsage();
  process.send({ cpu: (user + system) / 1e6, heap: process.memoryUsage().heapUsed / 1e6 }[m]);
})`;

/** An HTTPS server that answers each request with the body of the last PUT. */
const EMPTY = `let answer;
const server = require('node:https').createServer(JSON.parse(process.env.TLS), (request, response) => {
  const chunks = [];
  request.on('data', (chunk) => chunks.push(chunk)).on('end', () => {
    if (request.method === 'PUT') answer = Buffer.concat(chunks);
    response.setHeader('Content-Type', 'application/json').end(answer);
  });
}).listen(0, '127.0.0.1', () => console.log('https://127.0.0.1:' + server.address().port));
server.keepAliveTimeout = 0;`;

async function startProcess(home: string, args: readonly string[]) {
  const { authority, adminToken } = await loadCredentials(home);
  const env = {
    KUBARIUM_HOME: home,
    TLS: JSON.stringify(await createServerCertificate(authority)),
  };
  const child = spawn(
    process.execPath,
    [...process.execArgv, '--expose-gc', '--import', PROBE, ...args],
    { env, stdio: ['ignore', 'pipe', 'inherit', 'ipc'] },
  );
  const [url] = /https:\S+/.exec(String(await once(child.stdout!, 'data')))!;
  const agent = new Agent({ keepAlive: true, ca: authority.cert });
  const headers = { authorization: `Bearer ${adminToken}`, 'user-agent': 'bench' };
  const open = async (method: string, path: string, body?: string): Promise<IncomingMessage> => {
    const [response] = (await once(
      request(url + path, { method, agent, headers }).end(body),
      'response',
    )) as [IncomingMessage];
    if (response.statusCode! >= 300) throw new Error(await text(response));
    return response;
  };
  const probe = async (what: 'cpu' | 'heap'): Promise<number> => {
    child.send(what);
    return (await once(child, 'message'))[0] as number;
  };
  const stop = (): void => {
    agent.destroy();
    child.disconnect();
    child.kill();
  };
  return { open, probe, stop };
}

type Server = Awaited<ReturnType<typeof startProcess>>;
type Send = (server: Server, i: number) => Promise<IncomingMessage>;

/** Sends requests and returns their number per CPU second of the server. */
async function rate(server: Server, count: number, send: Send): Promise<number> {
  const before = await server.probe('cpu');
  let sent = 0;
  const client = async (): Promise<void> => {
    while (sent < count) await once((await send(server, sent++)).resume(), 'end');
  };
  await Promise.all(Array.from({ length: CLIENTS }, client));
  return count / ((await server.probe('cpu')) - before);
}

const configMap = (metadata: object, value = 'value'): string =>
  JSON.stringify({ metadata, data: { key: value } });
const create: Send = (s) => s.open('POST', maps('kube-public'), configMap({ generateName: 'a-' }));

async function throughput(served: Server, empty: Server): Promise<void> {
  const cases: readonly (readonly [string, number, Send])[] = [
    ['get', 4000, (s, i) => s.open('GET', `${maps('default')}/a${i % 1000}`)],
    ['list', 300, (s) => s.open('GET', maps('default'))],
    ['create', 2000, create],
  ];
  for (const [name, count, send] of cases) {
    await text(await empty.open('PUT', '/', await text(await send(served, 0))));
    const rounds: (readonly [number, number])[] = [];
    for (let i = 0; i < ROUNDS; i++)
      rounds.push([await rate(served, count, send), await rate(empty, count, send)]);
    print(
      figure(`serve-${name}`, `${name} of ConfigMaps`, median(rounds.map(([own]) => own)), {
        unit: 'requests per CPU second',
      }),
    );
    const share = median(rounds.map(([own, other]) => own / other));
    print(
      figure(`serve-${name}-share`, 'against an empty HTTPS server', share, {
        unit: '',
        target: '>= 0.5',
      }),
    );
  }
}

async function fanOut(served: Server): Promise<void> {
  const path = maps('kube-node-lease');
  const watchers = await Promise.all(
    Array.from({ length: 500 }, () => served.open('GET', `${path}?watch=1&labelSelector=a`)),
  );
  const times: number[] = [];
  const cpu = await served.probe('cpu');
  for (let i = 0; i < 30; i++) {
    const received = Promise.all(watchers.map((w) => once(w, 'data')));
    const start = performance.now();
    await text(await served.open('POST', path, configMap({ name: `a${i}`, labels: { a: '' } })));
    await received;
    times.push(performance.now() - start);
  }
  print(
    figure('serve-watch', 'one write to 500 watchers', median(times), {
      unit: 'ms',
      target: '<= 50',
    }),
  );
  print(
    figure(
      'serve-watch-cpu',
      "the server's part",
      (((await served.probe('cpu')) - cpu) * 1000) / times.length,
      { unit: 'CPU ms' },
    ),
  );
  for (const watcher of watchers) watcher.destroy();
}

async function memory(served: Server): Promise<void> {
  for (let writes = 20_000; writes <= 100_000; writes += 20_000) {
    await rate(served, 20_000, (s, i) =>
      s.open(
        'PUT',
        `${maps('default')}/a${i % 1000}`,
        configMap({ name: `a${i % 1000}` }, String(i).padEnd(2000)),
      ),
    );
    print(
      figure(
        `serve-heap-${writes}`,
        `heap after ${writes} writes of 2 kB`,
        await served.probe('heap'),
        { unit: 'MB' },
      ),
    );
  }
}

/** Measures `kubarium serve`: requests and watches for the id `serve`, else its memory. */
export async function serve(id: string): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), 'kubarium-'));
  const served = await startProcess(home, [
    join(import.meta.dirname, 'kubarium.js'),
    'serve',
    '--port',
    '0',
  ]);
  const empty = await startProcess(home, ['-e', EMPTY]);
  try {
    await rate(served, 1000, (s, i) =>
      s.open('POST', maps('default'), configMap({ name: `a${i}` })),
    );
    if (id !== 'serve') return await memory(served);
    await throughput(served, empty);
    await fanOut(served);
  } finally {
    served.stop();
    empty.stop();
    rmSync(home, { recursive: true });
  }
}
