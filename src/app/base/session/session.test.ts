import { expect, it, vi } from 'vitest';
import type { Frame } from '../../../protocol/messages.ts';
import { LEFT } from '../../../protocol/messages.ts';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import { clusterShown, isClusterShown, readCluster } from '../stores/clusterStore.ts';
import { session } from './session.ts';

vi.spyOn(session.renders, 'draw').mockImplementation((draw) => draw(() => undefined));

const ROWS = { nodes: [], components: [], pods: [], objects: [], events: [], gone: {}, trace: [] };
const CLOCK = { now: 0, running: false, pace: 1 } as const;

const base = (epoch: number): Frame => ({
  type: 'frame',
  epoch,
  version: 0,
  base: true,
  untouched: true,
  ...CLOCK,
  ...ROWS,
});

it('accepts no answer and no frame from a cluster that was left', async () => {
  let open!: (value: unknown) => void;
  const never = () => new Promise<never>(() => undefined);
  const { receive, sent } = connectSession(undefined, {
    hash: never,
    call: never,
    openProfile: () => new Promise((resolve) => (open = resolve)),
    startProfile: () => Promise.reject(new Error('no room')),
  });
  receive(base(1));
  await clusterShown(0);
  const asked = [session.order({ ask: 'hash' }), session.call({ method: 'GET', path: '/version' })];
  const opened = session.order({ ask: 'openProfile', name: 'dev' });
  expect(await Promise.allSettled(asked)).toMatchObject([
    { reason: { code: 'Left' } },
    { value: { code: 0, body: LEFT } },
  ]);
  receive(base(2));
  open(undefined);
  await opened;
  expect([readCluster().epoch, isClusterShown()]).toEqual([1, false]);
  receive(base(3));
  await clusterShown();
  expect(readCluster().epoch).toBe(3);

  // If the cluster stays after all, the page needs its rows again.
  await expect(session.order({ ask: 'startProfile' } as never)).rejects.toThrow('no room');
  expect(sent.at(-1)).toEqual({ type: 'base' });
});
