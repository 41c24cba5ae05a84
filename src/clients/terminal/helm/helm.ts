import type { Command, Env, Invocation } from '../../kubectl/cli/Command.ts';
import type { Flags } from '../../../engine/kubectl/cli/flags.ts';
import { parseFlags } from '../../../engine/kubectl/cli/flags.ts';
import { flagLines } from '../../kubectl/cli/helpText.ts';
import { invocation } from '../../kubectl/kubectl.ts';
import { CHANGE_VERBS } from './changeVerbs.ts';
import { CHART_VERBS } from './chartVerbs.ts';
import { GLOBAL_FLAGS, kubectlWords } from './flags.ts';
import { LINT } from './lint/lint.ts';
import { READ_VERBS } from './readVerbs.ts';
import { DEPENDENCY_VERBS } from './repository/dependencyVerbs.ts';
import { REPO_VERBS } from './repository/repoVerbs.ts';
import { SEARCH } from './repository/search.ts';
import { TEMPLATE } from './template.ts';
import { TEST } from './testRelease.ts';
import { checkConfig } from '../../kubectl/cli/checkConfig.ts';
import type { Connection } from '../../kubectl/cli/connect.ts';
import { ConnectionError } from '../../../engine/kubectl/errors.ts';

const printing = (text: string): Command => ({
  flags: {},
  deaf: true,
  run: async (c) => c.env.out(text),
});

const VERBS = new Map(
  Object.entries({
    ...CHART_VERBS,
    template: TEMPLATE,
    lint: LINT,
    ...CHANGE_VERBS,
    test: TEST,
    ...READ_VERBS,
    ...REPO_VERBS,
    'search repo': SEARCH,
    ...DEPENDENCY_VERBS,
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
    fetch: 'pull',
    dep: 'dependency',
    dependencies: 'dependency',
    up: 'update',
  }),
);

/** Flags that some verb of Helm has, and that are refused by name. */
const UNMODELLED = `burst-limit ca-file cert-file cleanup-on-fail color colour content-cache
  disable-openapi-validation enable-dns force force-replace hide-secret insecure-skip-tls-verify jsonpath key
  key-file keyring kube-apiserver kube-as-group kube-ca-file kube-insecure-skip-tls-verify kube-tls-server-name
  labels max-col-width merge name-template output pass-credentials passphrase-file password plain-http post-renderer
  post-renderer-args prov qps registry-config release-name repository-cache repository-config selector server-side
  sign starter username validate verify`.split(/\s+/);

/** Separates the verb, of one or two words, from its arguments. */
function splitVerb(words: readonly string[]): readonly [verb: string, rest: readonly string[]] {
  const at = words.findIndex(
    (w, i) => !w.startsWith('-') && !/^(?:-n|--namespace|--kube[a-z-]+)$/.test(words[i - 1] ?? ''),
  );
  if (at < 0) return ['help', []];
  const names = words.slice(at, at + 2).map((word) => ALIASES.get(word) ?? word);
  const length = /^(?:get|show|repo|search|dependency)$/.test(names[0]!) ? 2 : 1;
  return [names.slice(0, length).join(' '), words.toSpliced(at, length)];
}

/** Replaces kubectl's name in messages of the shared flag parser and client. */
function explain({ message }: Error, verb: string): string {
  const text = message
    .replace(/^error: |\nSee 'kubectl[^]*/g, '')
    .replace(/^not modelled: kubectl/, 'not modelled: helm');
  const flag = /^unknown (?:flag: --(.*)|shorthand flag: '([lopu])')/.exec(text);
  if (flag?.[2]) return `not modelled: helm ${verb} -${flag[2]}`;
  return UNMODELLED.includes(flag?.[1] ?? '') ? `not modelled: helm ${verb} --${flag![1]}` : text;
}

function noteFlags(flags: Flags, { err }: Env): void {
  if (flags.has('atomic'))
    err('Flag --atomic has been deprecated, use --rollback-on-failure instead\n');
  if (flags.bool('debug')) err('Warning: not modelled: the log of --debug\n');
  const wait = flags.text('wait');
  if (wait === 'legacy')
    err('Warning: not modelled: the checks of --wait=legacy; those of --wait=watcher apply\n');
  if (/^(?:|watcher|legacy|hookOnly|true|false)$/.test(wait)) return;
  throw new Error(
    `invalid argument "${wait}" for "--wait" flag: invalid wait input "${wait}". Valid inputs are watcher, hookOnly, and legacy`,
  );
}

/** Helm reads the kubeconfig only for its first request, and has one message for all mistakes. */
const resolve: typeof checkConfig = async (c, own) => {
  const env = { ...c.env, ask: () => Promise.resolve(undefined) };
  const connection: Connection = await checkConfig({ ...c, env }, own).catch((failure: Error) => ({
    namespace: 'default',
    failure,
  }));
  const { failure, server } = connection;
  if (!failure || failure.message.startsWith('not modelled')) return connection;
  const why = typeof failure.cause === 'string' ? failure.cause : failure.message;
  const request = failure instanceof ConnectionError ? `Get "${server}/version": ` : '';
  return { ...connection, failure: new Error(`kubernetes cluster unreachable: ${request}${why}`) };
};

async function helmInvocation(
  command: Command,
  verb: string,
  words: readonly string[],
  env: Env,
): Promise<Invocation> {
  const line = parseFlags(command.deaf ? [] : words, command.flags, verb, GLOBAL_FLAGS);
  noteFlags(line.flags, env);
  return {
    ...(await invocation({ ...command, flags: {} }, verb, kubectlWords(line.flags, env), {
      ...env,
      resolve,
    })),
    ...line,
  };
}

/** Runs `helm` and returns its exit code. Models: Helm 4.2 */
export async function helm(words: readonly string[], env: Env): Promise<number> {
  const [verb, rest] = splitVerb(words);
  const command = VERBS.get(verb);
  try {
    if (verb === 'help' || rest.includes('-h') || rest.includes('--help'))
      env.out(
        command
          ? `Flags:\n${flagLines(command.flags)}`
          : `Commands:\n  ${[...VERBS.keys()].join('\n  ')}\n`,
      );
    else if (command) await command.run(await helmInvocation(command, verb, rest, env));
    else if (verb === 'search hub')
      throw new Error('not modelled: helm search hub; add a repository and use "helm search repo"');
    else throw new Error(`not modelled: helm ${verb} (see helm help)`);
    return 0;
  } catch (error) {
    env.err(`Error: ${explain(error as Error, verb)}\n`);
    return 1;
  }
}
