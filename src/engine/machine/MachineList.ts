import type { Machine } from './Machine.ts';

type Columns = { [K in keyof Machine]?: readonly Machine[K][] };

/** All machines that a cluster ever had, in the order of their construction. */
export class MachineList {
  readonly #all: Machine[] = [];
  readonly #byName = new Map<string, Machine>();
  #columns: Columns = {};

  get all(): readonly Machine[] {
    return this.#all;
  }

  named(name: string): Machine | undefined {
    return this.#byName.get(name);
  }

  /** Returns one field of every machine. The array stays the same until the list changes. */
  column<K extends keyof Machine>(key: K): readonly Machine[K][] {
    const columns: { [P in K]?: readonly Machine[P][] } = this.#columns;
    return (columns[key] ??= this.#all.map((m) => m[key]));
  }

  add(machine: Machine): void {
    this.#all.push(machine);
    this.#byName.set(machine.config.name, machine);
    this.#columns = {};
  }

  /** Drops the machines after the first `count`. */
  truncate(count: number): void {
    for (const m of this.#all.splice(count)) this.#byName.delete(m.config.name);
    this.#columns = {};
  }
}
