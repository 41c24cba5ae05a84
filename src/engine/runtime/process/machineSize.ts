import type { Tool } from '../../shell/Tool.ts';
import { printLines } from '../../shell/tools/input.ts';
import { parseOptions } from '../../shell/tools/options.ts';
import { humanSize } from '../../shell/tools/units.ts';

/** The processors and the memory of a machine. */
export interface MachineResources {
  readonly cores: number;
  readonly memoryBytes: number;
  availableBytes(): number;
}

/** Returns `cpuinfo` and `meminfo`. They show the node, whatever the container's limits. There is no cache or swap. */
export function sizeFiles(machine: MachineResources): Readonly<Record<string, string>> {
  const available = Math.max(0, machine.availableBytes());
  const memory = {
    MemTotal: machine.memoryBytes,
    MemFree: available,
    MemAvailable: available,
    SwapTotal: 0,
  };
  return {
    '/proc/cpuinfo': Array.from(
      { length: Math.ceil(machine.cores) },
      (_, i) => `processor\t: ${i}\nmodel name\t: simulated\n\n`,
    ).join(''),
    '/proc/meminfo': Object.entries(memory)
      .map(
        ([name, bytes]) =>
          `${`${name}:`.padEnd(16)}${String(Math.floor(bytes / 1024)).padStart(8)} kB\n`,
      )
      .join(''),
  };
}

/** `free`. */
export const free: Tool = (c) => {
  const o = parseOptions(c.args, 'b k m g h');
  const [total = 0, left = 0] = c.files
    .read('/proc/meminfo')
    .match(/\d+/g)!
    .map((kiB) => Number(kiB) * 1024);
  const unit = 1024 ** 'bkmg'.indexOf(o.given.at(-1)?.[0] ?? 'k');
  const shown = (bytes: number): string =>
    o.has('h') ? humanSize(bytes, c.busybox) : String(Math.floor(bytes / unit));
  const line = (name: string, cells: readonly string[]): string =>
    name.padEnd(8) + cells.map((cell) => cell.padStart(12)).join('');
  return printLines(c, [
    line('', ['total', 'used', 'free', 'shared', 'buff/cache', 'available']),
    line('Mem:', [total, total - left, left, 0, 0, left].map(shown)),
    line('Swap:', [0, 0, 0].map(shown)),
  ]);
};
