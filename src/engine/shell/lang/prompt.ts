import type { Process } from '../system/SystemState.ts';
import type { Environment } from '../Tool.ts';
import type { ShellState } from './ShellState.ts';
import { exportedVariables } from './Variables.ts';

/** A shell that is waiting for a command line. */
export interface Prompt {
  /** The lines so far are an incomplete command. */
  readonly continues: boolean;
  /** The exit code of the last command. */
  readonly status: number;
  readonly cwd: string;
  readonly env: Environment;
  readonly aliases: Readonly<Record<string, string>>;
}

/** Returns the prompt of a process. Is undefined unless it is a shell that waits for a command. */
export function promptOf(p: Readonly<Process> | undefined): Prompt | undefined {
  const top = (p?.state as Partial<ShellState> | undefined)?.frames?.at(-1);
  if (!p?.wait?.input || top?.kind !== 'input') return undefined;
  const { status, aliases, variables } = p.state as ShellState;
  const env = exportedVariables(p.env, variables);
  return { continues: top.text !== '', status, cwd: p.cwd, env, aliases };
}
