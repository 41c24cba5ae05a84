import type { Tool, ToolContext } from '../../engine/shell/Tool.ts';
import { readOperand } from '../../engine/shell/tools/input.ts';
import type { AsyncPrograms } from './AsyncPrograms.ts';
import { delegating } from './delegating.ts';
import { KIND_PREFIX, readKindName } from './kindNodes.ts';
import { PROGRAM_CODE } from './programCode.ts';
import { unloaded } from './unloaded.ts';
import type { Workstation } from './Workstation.ts';

/** The file may be a pipe, which a process can read only during its step. */
function configurationOf(c: ToolContext): string {
  const words = c.args.flatMap((word) => word.split(/(?<=^--config)=/));
  const path = words.find((_, i) => words[i - 1] === '--config');
  return path === undefined ? '' : readOperand(c, path === '/dev/stdin' ? '-' : path);
}

/** Returns `kind`, whose code is loaded at its first run. */
export function kindTool(w: Workstation, programs: AsyncPrograms): Tool {
  return delegating(programs, (c) => {
    const line = { args: c.args, env: c.env, configuration: configurationOf(c) };
    return PROGRAM_CODE.kind().then((kind) => kind(w, line));
  });
}

/** Returns a docker whose `exec` and `cp` also reach nodes, which are containers in kind. */
export function withNodes(w: Workstation, programs: AsyncPrograms, docker: Tool): Tool {
  const onNode = delegating(
    programs,
    ({ args, env }) =>
      import('./kind/nodeCommand.ts').then((m) => m.nodeCommand(w, args, env), unloaded),
    docker,
  );
  const mayBeNode = (name: string) => readKindName(name) ?? w.clusters?.hasMachine(name);
  return (c) =>
    /^(?:container )?(?:exec|cp) /.test(c.args.join(' ')) &&
    (w.config.context.startsWith(KIND_PREFIX) ||
      c.args.some((word) => mayBeNode(word.split(':')[0]!)))
      ? onNode(c)
      : docker(c);
}
