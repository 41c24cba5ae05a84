import type { PMap } from '../../../sim/PMap.ts';
import type { Draw } from './RoundRobin.ts';

/** Linux's ephemeral ports: net.ipv4.ip_local_port_range. */
const EPHEMERAL = { base: 32_768, size: 28_232 } as const;

/** A range of ports. */
export interface PortRange {
  readonly base: number;
  readonly size: number;
}

/**
 * Gives each Service port a port to listen on: one drawn from the range, else the next free one.
 * Without `--proxy-port-range` the kernel chooses. Models: pkg/proxy/userspace/port_allocator.go
 */
export class PortAllocator {
  readonly #used: PMap<number, true>;
  readonly #range: PortRange;

  constructor(used: PMap<number, true>, range: PortRange = EPHEMERAL) {
    this.#used = used;
    this.#range = range;
  }

  /** Returns a free port; undefined when none is left. */
  allocate(draw: Draw): number | undefined {
    const { base, size } = this.#range;
    if (this.#used.size >= size) return undefined;
    let i = draw(size);
    while (this.#used.has(base + i)) i = (i + 1) % size;
    this.#used.set(base + i, true);
    return base + i;
  }

  release(port: number): void {
    this.#used.delete(port);
  }
}
