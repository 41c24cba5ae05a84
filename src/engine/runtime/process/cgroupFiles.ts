import { milliValue, quantityValue } from '../../api/quantity.ts';

const CFS_PERIOD_US = 100_000;

/** Returns the files of a container's cgroup (version 2) that show its limits. */
export function cgroupFiles(limits: Readonly<Record<string, string>>): Record<string, string> {
  const quota = Math.max(1000, (milliValue(limits['cpu']) * CFS_PERIOD_US) / 1000);
  return {
    '/sys/fs/cgroup/cpu.max': `${limits['cpu'] ? quota : 'max'} ${CFS_PERIOD_US}\n`,
    '/sys/fs/cgroup/memory.max': `${limits['memory'] ? quantityValue(limits['memory']) : 'max'}\n`,
    '/proc/self/cgroup': '0::/\n',
  };
}
