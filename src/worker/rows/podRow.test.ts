import { describe, expect, it } from 'vitest';
import type { Pod } from '../../engine/api/core/pod/fields.ts';
import { podRow } from './podRow.ts';

const READY = { ready: true, state: { running: {} } };
const UNREADY = { ready: false, state: { running: {} } };
const waits = (reason: string) => ({ ready: false, state: { waiting: { reason } } });
const ended = (reason: string, exitCode: number) => ({
  ready: false,
  state: { terminated: { reason, exitCode } },
});

function pod(states: readonly object[], metadata = {}): Pod {
  const containers = states.map((_, i) => ({ name: `c${i}` }));
  const containerStatuses = states.map((state, i) => ({ ...containers[i], ...state }));
  return { metadata, spec: { containers }, status: { phase: 'Running', containerStatuses } };
}

describe('the row of a Pod', () => {
  it.each([
    ['2/2 Running good', [READY, READY]],
    ['1/2 Running waiting', [READY, UNREADY]],
    ['0/1 Running waiting', [UNREADY]],
    ['1/2 Running waiting', [ended('Completed', 0), READY]],
    ['0/1 Completed finished', [ended('Completed', 0)]],
    ['0/1 ContainerCreating progress', [waits('ContainerCreating')]],
    ['1/2 CrashLoopBackOff failed', [READY, waits('CrashLoopBackOff')]],
    ['0/2 Error failed', [ended('Error', 2), waits('ErrImagePull')]],
  ])('is %s', (expected, states) => {
    const row = podRow(pod(states), null, '');
    expect(`${row.ready}/${row.containers} ${row.status} ${row.class}`).toBe(expected);
  });

  it('names the volume that keeps a nominated Pod from being bound', () => {
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    const noteWith = (nominatedNodeName: string): string =>
      podRow(
        { spec: { containers: [], volumes }, status: { phase: 'Pending', nominatedNodeName } },
        null,
        '',
      ).note;
    expect(['', 'worker-1'].map(noteWith)).toEqual(['', 'volume']);
  });

  it('is leaving from its deletion on, even while it is ready', () => {
    const deleted = pod([READY], { deletionTimestamp: '2026-01-01T00:00:00Z' });
    expect(podRow(deleted, null, '')).toMatchObject({ status: 'Terminating', class: 'leaving' });
  });
});
