import type { Command, Env } from '../../kubectl/cli/Command.ts';
import { flagLines } from '../../kubectl/cli/helpText.ts';
import { invocation } from '../../kubectl/kubectl.ts';
import { CHANGE_VERBS } from './changeVerbs.ts';
import { NO_NETWORK } from './Chart.ts';
import { CHART_VERBS } from './chartVerbs.ts';
import { READ_VERBS } from './readVerbs.ts';
import { REPO_VERBS } from './repoVerbs.ts';

const printing = (text: string): Command => ({
  flags: {},
  deaf: true,
  run: async (c) => c.env.out(text),
});

const VERBS = new Map(
  Object.entries({
    ...CHART_VERBS,
    ...CHANGE_VERBS,
    ...READ_VERBS,
    ...REPO_VERBS,
    version: printing('v4, simulated by Kubarium\n'),
  }),
);

const ALIASES = new Map(
  Object.entries({
    ls: 'list',
    rm: 'remove',
    hist: 'history',
    delete: 'uninstall',
    del: 'uninstall',
    un: 'uninstall',
    inspect: 'show',
  }),
);
const FAILURES = new Map([
  ['install', 'INSTALLATION FAILED: '],
  ['upgrade', 'UPGRADE FAILED: '],
]);
const NEEDS_NETWORK = /^(?:repo|search|pull|fetch|push|registry|dep)/;

/** Separates the verb, of one or two words, from its arguments. */
function splitVerb(words: readonly string[]): readonly [verb: string, rest: readonly string[]] {
  const at = words.findIndex(
    (w, i) => !w.startsWith('-') && !/^(?:-n|--namespace|--kubeconfig)$/.test(words[i - 1] ?? ''),
  );
  if (at < 0) return ['help', []];
  const names = words.slice(at, at + 2).map((word) => ALIASES.get(word) ?? word);
  const length = /^(?:get|show|repo)$/.test(names[0]!) ? 2 : 1;
  return [names.slice(0, length).join(' '), words.toSpliced(at, length)];
}

function explain({ message }: Error): string {
  return message
    .replace(/^error: |\nSee 'kubectl[^]*/g, '')
    .replace(/^unknown (?:shorthand )?flag:/, 'unknown or not modelled: flag')
    .replace(
      /function "\w+" not defined|\w+ is not a method but has arguments/,
      '$&, or not modelled',
    );
}

/** Runs `helm` for local charts and returns its exit code. Models: Helm 4 */
export async function helm(words: readonly string[], env: Env): Promise<number> {
  const [verb, rest] = splitVerb(words.filter((word) => word !== '--debug'));
  const command = VERBS.get(verb);
  if (words.includes('--debug')) env.err('Warning: not modelled: --debug\n');
  try {
    if (verb === 'help' || rest.includes('-h') || rest.includes('--help'))
      env.out(
        command
          ? `Flags:\n${flagLines(command.flags)}`
          : `Commands, for local charts:\n  ${[...VERBS.keys()].join('\n  ')}\n`,
      );
    else if (command) await command.run(await invocation(command, verb, rest, env));
    else
      throw new Error(
        NEEDS_NETWORK.test(verb) ? NO_NETWORK : `not modelled: helm ${verb} (see helm help)`,
      );
    return 0;
  } catch (error) {
    env.err(`Error: ${FAILURES.get(verb) ?? ''}${explain(error as Error)}\n`);
    return 1;
  }
}
