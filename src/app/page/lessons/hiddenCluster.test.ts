import { expect, it } from 'vitest';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import { hiddenCluster } from './hiddenCluster.ts';

const log: string[] = [];

async function work(name: string): Promise<void> {
  log.push(`begin ${name}`);
  await Promise.resolve();
  log.push(`end ${name}`);
  if (name === '/a') throw new Error('refused');
}

connectSession(undefined, {
  advance: () => work('sleep'),
  call: ({ path }) => work(path).then(() => ({ code: 200, body: {} })),
});

it('runs the clock for one request or wait at a time, even after a failure', async () => {
  const { hurried } = hiddenCluster(1);
  await Promise.allSettled([
    hurried.request({ method: 'GET', path: '/a' }),
    hurried.sleep(1, new AbortController().signal),
    hurried.request({ method: 'GET', path: '/b' }),
  ]);
  expect(log.join(', ')).toBe('begin /a, end /a, begin sleep, end sleep, begin /b, end /b');
});
