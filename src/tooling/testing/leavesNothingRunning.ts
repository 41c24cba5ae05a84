// Vitest's setup for files that share a process. A cluster that a test leaves running takes a slice of
// every turn of the event loop, which makes the following files up to 40 times slower.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, expect } from 'vitest';

/** More turns than a cluster needs to deliver its last responses. */
const TURNS = 1000;

const isRunning = (): boolean => process.getActiveResourcesInfo().includes('Immediate');

async function comesToRest(): Promise<boolean> {
  for (let turn = 0; turn < TURNS && isRunning(); turn++) await nextTurn();
  return !isRunning();
}

const wasRunning = isRunning();

afterAll(async () => {
  if (wasRunning) return;
  expect(await comesToRest(), 'a background command still runs its cluster').toBe(true);
});
