import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { createCluster } from '../../clients/library/api.ts';
import { figure, print } from './Figure.ts';

const REQUESTS = 12_000;
const PER_SECOND = 100;
const DURATION = `${REQUESTS / PER_SECOND}s`;

/** Number of loads after the first. They are averaged, so that rare garbage collections count. */
const REPEATS = 2;

const SET_UP = [
  'create deployment web --image=nginx:1.27 --replicas=3',
  'expose deployment web --port=80',
  'run client --image=fortio/fortio',
];
const LOAD = `exec client -- fortio load -qps ${PER_SECOND} -n ${REQUESTS} -keepalive=false http://web`;

async function cpuMicroseconds(work: () => Promise<unknown>): Promise<number> {
  const start = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(start);
  return user + system;
}

/**
 * Measures the CPU time of a request on a new connection. It uses only the public library, so it can
 * measure a release that lacks this benchmark: `build` is that release's folder.
 */
export async function requestCost(id: string, build = '.'): Promise<void> {
  const { href } = pathToFileURL(resolve(build, 'dist/node/library.js'));
  const library = (await import(/* @vite-ignore */ href)) as {
    createCluster: typeof createCluster;
  };
  const cluster = await library.createCluster();
  for (const line of SET_UP) await cluster.kubectl(line);
  await cluster.advance('3m');
  const idle = await cpuMicroseconds(() => cluster.advance(DURATION));
  const load = async (): Promise<void> => {
    const { stdout, stderr } = await cluster.kubectl(LOAD);
    const expected = [`Sockets used: ${REQUESTS} `, `Code 200 : ${REQUESTS} `];
    if (!expected.every((line) => stdout.includes(line)))
      throw new Error(`the load failed:\n${stdout}${stderr}`);
  };
  const measure = async () => ((await cpuMicroseconds(load)) - idle) / REQUESTS;
  const first = await measure();
  let later = 0;
  for (let i = 0; i < REPEATS; i++) later += (await measure()) / REPEATS;
  const what = 'CPU time of a request on a new connection';
  print(figure(`${id}-first`, `${what}, first load, with compilation`, first, { unit: 'µs' }));
  print(figure(id, `${what}, repeated loads`, later, { unit: 'µs' }));
}
