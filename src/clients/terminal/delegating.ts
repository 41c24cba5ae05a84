import type { Tool, ToolContext } from '../../engine/shell/Tool.ts';
import type { AsyncPrograms } from './AsyncPrograms.ts';

/** Finds the command line that does a program's work. `c` may be used only until it returns its promise. */
type FindCommand = (c: ToolContext) => Promise<readonly string[] | undefined>;

/** Returns a tool that becomes the command which `find` returns, or else runs as `otherwise`. */
export function delegating(
  programs: AsyncPrograms,
  find: FindCommand,
  otherwise: Tool = () => 0,
): Tool {
  return (c) => {
    if (c.state === undefined) {
      const found = find(c);
      c.state = 'asked';
      programs.resumeWith(c.pid, () => found);
      return {};
    }
    if (c.result instanceof Error) throw c.result;
    return Array.isArray(c.result) ? c.exec(c.result as string[]) : otherwise(c);
  };
}
