import { expect, it, vi } from 'vitest';
import { hiddenCluster } from './hiddenCluster.ts';

const log = vi.hoisted((): string[] => []);

vi.mock('../../base/session/session.ts', () => ({
  session: {
    async askHidden({ path = 'sleep' }: { path?: string }) {
      log.push(`begin ${path}`);
      await Promise.resolve();
      log.push(`end ${path}`);
      if (path === '/a') throw new Error('refused');
      return { at: 0 };
    },
  },
}));

it('runs the clock for one request or wait at a time, even after a failure', async () => {
  const { hurried } = hiddenCluster(1);
  await Promise.allSettled([
    hurried.request({ method: 'GET', path: '/a' }),
    hurried.sleep(1, new AbortController().signal),
    hurried.request({ method: 'GET', path: '/b' }),
  ]);
  expect(log.join(', ')).toBe('begin /a, end /a, begin sleep, end sleep, begin /b, end /b');
});
