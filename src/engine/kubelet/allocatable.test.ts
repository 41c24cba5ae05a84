import { expect, test } from 'vitest';
import { allocatableOf } from './allocatable.ts';
import type { MachineConfig } from '../api/ClusterConfig.ts';
import { workerMachine } from '../api/machines.ts';
import { installedSettings } from './start/KubeletSettings.ts';

const machine = (memory: string, more: Partial<MachineConfig> = {}) => {
  const settings = installedSettings({ ...workerMachine(0), ...more }, '');
  return { cpu: '4', memory, settings };
};

test('[KU46] Pods get what is above the eviction thresholds', () => {
  expect(allocatableOf(machine('8Gi'))).toEqual({
    cpu: '4',
    'ephemeral-storage': '96636764k',
    memory: '8092Mi',
    pods: '110',
  });
  expect(allocatableOf(machine('4039644Ki'))['memory']).toBe('3937244Ki');
  expect(allocatableOf(machine('64Mi'))['memory']).toBe('0');
});

test('[KU46] without thresholds all is allocatable', () => {
  expect(allocatableOf(machine('8Gi', { evictionHard: false }))['memory']).toBe('8Gi');
});
