import { expect, it } from 'vitest';
import { podNameEnd, shortPodName } from './podName.ts';

it.each([
  ['web-7d4b9c6f8-hfk9x', 'web', 'web…hfk9x', '…hfk9x'],
  ['backup-29453760-x2k4q', 'backup', 'backup…x2k4q', '…x2k4q'],
  ['agent-x2k4q', 'agent', 'agent-x2k4q', '…x2k4q'],
  ['db-0', 'db', 'db-0', ''],
  ['my-nginx', 'my-nginx', 'my-nginx', ''],
])('shortens %s of %s to %s', (name, workload, short, end) => {
  expect([shortPodName(name, workload), podNameEnd(name, workload)]).toEqual([short, end]);
});
