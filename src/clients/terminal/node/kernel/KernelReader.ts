import type { KernelTables } from '../../../../protocol/networkAnswers.ts';

/** A program that returns lines about a kernel's tables. `note` adds a line to standard error after them. */
export type KernelReader = (
  args: readonly string[],
  tables: KernelTables,
  note: (line: string) => void,
) => readonly string[];
