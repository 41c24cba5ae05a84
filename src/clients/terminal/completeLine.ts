import type { Prompt } from '../../engine/shell/lang/prompt.ts';
import { absolutePath, childPath } from '../../engine/shell/paths.ts';
import type { Completions } from './completions.ts';
import { completions, matching } from './completions.ts';
import type { Workstation } from './Workstation.ts';
import { completeImageCommand } from './imageCommand.ts';

type Situation = Workstation &
  Prompt & { readonly toolNames: readonly string[]; readonly namespace: string };

const BUILT_IN = ['alias', 'cd', 'exit', 'export', 'fg', 'jobs', 'source', 'unalias', 'unset'];

/** Words that can precede the name of a program. */
const LEAD = /^\s*(?:(?:do|then|else|if|while|until|time|sudo|xargs|watch|-\S+|\d+|\w+=\S*)\s+)*/;

/** Ends of a kubectl line where a path follows. */
const BEFORE_PATH =
  /(?:\s(?:-R?[fk]|kustomize|cp)\s+|--(?:filename|from-file|from-env-file|patch-file|kubeconfig)[= ]|[<>]\s*)\S*$/;

function paths(typed: string, { files, cwd }: Situation): Completions {
  const head = typed.slice(0, typed.lastIndexOf('/') + 1);
  const directory = absolutePath(
    cwd,
    head.replace(/^~/, () => files.home),
  );
  const names = files.list(directory).filter((name) => !name.startsWith('.') || typed !== head);
  const slash = (name: string): string =>
    files.get(childPath(directory, name))?.kind === 'directory' ? '/' : '';
  return matching(
    typed,
    names.map((name) => head + name.replace(/[ '"()&;$]/g, '\\$&') + slash(name)),
  );
}

/** Completes the last word of a line: a program, a variable, a path, or an argument of kubectl. */
export async function completeLine(line: string, s: Situation): Promise<Completions> {
  const command = line
    .split(/[;|&(`\n]/)
    .at(-1)!
    .replace(LEAD, '');
  const typed = command.split(/[\s=<>"']/).at(-1)!;
  if (typed.startsWith('$'))
    return matching(
      typed,
      Object.keys(s.env).map((name) => `$${name}`),
    );
  if (!/[\s/]/.test(command))
    return matching(typed, [...s.toolNames, ...BUILT_IN, ...Object.keys(s.aliases)]);
  const expanded = command.replace(/^\S+/, (word) =>
    Object.hasOwn(s.aliases, word) ? s.aliases[word]! : word,
  );
  if (/^image\s/.test(expanded)) return completeImageCommand(expanded, s.order);
  const isPath =
    !/^k(?:ubectl)?\s/.test(expanded) ||
    BEFORE_PATH.test(expanded.replace(/(\slogs\b.*)\s-f\b/, '$1'));
  return isPath
    ? paths(typed, s)
    : completions(expanded.replace(/\s-f\b(?<=\slogs\b.*)/, ''), s.transport, s.namespace);
}
