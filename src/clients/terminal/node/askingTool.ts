import type { Tool } from '../../../engine/shell/Tool.ts';
import { readLine } from '../../../engine/shell/tools/input.ts';
import type { AsyncPrograms } from '../AsyncPrograms.ts';
import type { Keyboard, Workstation } from '../Workstation.ts';
import { NodeFiles } from './NodeFiles.ts';
import type { NodeRun } from './NodeTool.ts';
import { nodeProgram } from './nodeTools.ts';

/** A run of a node's program that may ask for a confirmation. */
export interface AskingRun extends NodeRun {
  /** The name by which it was called. */
  readonly name: string;
  /** Prints a question and returns the answer; undefined at the end of the input. */
  readonly ask: (question: string) => Promise<string | undefined>;
  readonly random: () => number;
}

type Program = (run: AskingRun) => Promise<number | void>;

function mayAsk(args: readonly string[]): boolean {
  const has = (word: RegExp): boolean => args.some((arg) => word.test(arg));
  return (
    has(/^(?:reset|apply|install|(?:dist-|full-)?upgrade)$/) && !has(/^-(?:-force|-yes|q*[fy]q*)$/)
  );
}

/** Returns the tool of a program that installs files on a node, and whose code is loaded at its first run. */
export function askingTool(
  w: Workstation,
  keyboard: Keyboard,
  programs: AsyncPrograms,
  load: () => Promise<Program>,
): Tool<string> {
  const tool = programs.tool((c, io) => {
    const { name } = c;
    const piped = (c.state as string | undefined) || undefined;
    const isTyped = c.isTerminal(0) && keyboard.isForeground(c.pid);
    const ask = async (question: string): Promise<string | undefined> => {
      await io.drained();
      const typed = isTyped ? await keyboard.ask(question, io.signal) : undefined;
      if (typed === undefined) io.out(`${question}\n`);
      return (typed ?? piped)?.trim();
    };
    return nodeProgram(w, async (run) => {
      const program = await load();
      try {
        return await program({ ...run, name, ask, random: () => c.random() });
      } finally {
        if (w.files instanceof NodeFiles) await w.files.sync();
      }
    })(c, io);
  });
  return (c) => {
    if (c.state === undefined && !c.isTerminal(0) && mayAsk(c.args)) {
      c.state = readLine(c);
      if (c.state === undefined) return { input: 'line' };
    }
    return tool(c);
  };
}
