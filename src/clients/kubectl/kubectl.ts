import { Client } from './client/Client.ts';
import {
  errorText,
  ExitError,
  KubectlError,
  quoted,
  UnknownTypeError,
} from '../../engine/kubectl/errors.ts';
import type { Command, CommandGroup, Env, Invocation } from './cli/Command.ts';
import { checkConfig } from './cli/checkConfig.ts';
import { GLOBAL_FLAGS, parseFlags } from '../../engine/kubectl/cli/flags.ts';
import { helpText } from './cli/helpText.ts';
import { overview, VERB_NAMES } from './cli/overview.ts';
import { suggestions } from './cli/suggestions.ts';
import { klogWarning } from './client/klogWarning.ts';
import { learnKinds } from './resources/customKinds.ts';
import { downloadFiles } from './resources/downloadFiles.ts';
import { VERBS } from './verbs/verbs.ts';
import { loggingTransport } from './client/loggingTransport.ts';
import { timedTransport } from './client/timedTransport.ts';
import { connected } from './cli/connect.ts';

/** Exit code of a command that was cancelled: 128 + SIGINT. */
const CANCELLED = 130;

const CREATE_ALIASES = new Map(
  Object.entries({
    cj: 'cronjob',
    cm: 'configmap',
    deploy: 'deployment',
    ing: 'ingress',
    svc: 'service',
  }),
);

const BARE_DRY_RUN = '--dry-run is deprecated and can be replaced with --dry-run=client.';

/**
 * Runs one kubectl command (its words after `kubectl`) and returns its exit code; its output goes
 * to `env.out` and `env.err`. Never throws.
 */
export async function kubectl(words: readonly string[], env: Env): Promise<number> {
  try {
    return await run(words, env);
  } catch (e) {
    if (env.signal.aborted) return CANCELLED;
    if (e instanceof ExitError) {
      if (e.message !== '') env.err(e.message);
      return e.code;
    }
    env.err(errorText(e));
    return 1;
  }
}

async function run(words: readonly string[], env: Env): Promise<number> {
  const { path, rest, command } = findCommand(words);
  if (command === undefined) {
    const [wrong] = path.slice(-1);
    if (wrong === 'help' && rest.some((w) => !w.startsWith('-')))
      return run([...rest, '--help'], env);
    if (wrong === undefined || wrong === 'help') {
      env.out(overview());
      return 0;
    }
    throw unknown(wrong);
  }
  const verb = path.join(' ');
  if (rest.some((w, i) => (w === '--help' || w === '-h') && !rest.slice(0, i).includes('--'))) {
    env.out(helpText(command, verb));
    return 0;
  }
  if ('verbs' in command) {
    if (!command.own) return runGroup(command, verb, rest, env);
    await begin(command.own, await invocation(command.own, verb, rest, env));
    return 0;
  }
  await begin(command, await invocation(command, verb, rest, env));
  return 0;
}

/** Runs a verb. Refreshes discovery and retries once if a type is unknown. */
async function begin(command: Command, given: Invocation): Promise<void> {
  const c = await downloadFiles(given);
  // Custom resources can join the category.
  if (c.args[0]?.split(',').includes('all') && !c.flags.bool('local')) await learnKinds(c.client);
  try {
    await command.run(c);
  } catch (e) {
    if (!(e instanceof UnknownTypeError)) throw e;
    await learnKinds(c.client);
    await command.run({ ...c, again: true });
  }
  const { warnings } = c.client;
  if (warnings > 0 && c.flags.bool('warnings-as-errors'))
    throw new KubectlError(`${warnings} warning${warnings > 1 ? 's' : ''} received`);
}

function unknown(name: string): ExitError {
  const near = suggestions(name, VERB_NAMES);
  const hint =
    near.length === 0 ? '' : `\n\nDid you mean this?\n${near.map((n) => `\t${n}\n`).join('')}`;
  return new ExitError(
    1,
    `error: unknown command ${JSON.stringify(name)} for "kubectl"${hint === '' ? '\n' : hint}`,
  );
}

/** Handles a command group without a valid subcommand: prints its help or fails. */
function runGroup(group: CommandGroup, verb: string, rest: readonly string[], env: Env): number {
  const word = rest.find((w) => !w.startsWith('-'));
  if (word === undefined) {
    env.out(helpText(group, verb));
    return 0;
  }
  throw new ExitError(
    1,
    `error: unknown command ${JSON.stringify(word)}\nSee 'kubectl ${verb} -h' for help and examples\n`,
  );
}

interface FoundCommand {
  readonly path: readonly string[];
  readonly rest: readonly string[];
  readonly command: Command | CommandGroup | undefined;
}

/** Finds the verb among the words; flags may precede it. */
function findCommand(words: readonly string[]): FoundCommand {
  const path: string[] = [];
  const rest: string[] = [];
  let at: Command | CommandGroup | undefined = { verbs: VERBS };
  for (let i = 0; i < words.length; i++) {
    const w = words[i]!;
    if (at === undefined || !('verbs' in at) || w === '--') {
      rest.push(...words.slice(i));
      break;
    }
    if (w.startsWith('-')) {
      rest.push(w);
      if (takesValue(w)) rest.push(words[++i] ?? '');
      continue;
    }
    const next: Command | CommandGroup | undefined = Object.hasOwn(at.verbs, w)
      ? at.verbs[w]
      : undefined;
    if (next === undefined && path.length > 0) {
      rest.push(...words.slice(i));
      break;
    }
    path.push((next && CREATE_ALIASES.get(w)) ?? w);
    at = next;
  }
  return { path, rest, command: path.length === 0 ? undefined : at };
}

/** Returns whether the next word belongs to this flag. */
function takesValue(w: string): boolean {
  if (w.includes('=')) return false;
  const spec = w.startsWith('--')
    ? GLOBAL_FLAGS[w.slice(2)]
    : Object.values(GLOBAL_FLAGS).find((s) => s.short === w.slice(1));
  return spec !== undefined && spec.type !== 'bool';
}

/** Parses a verb's words and connects its client. `resolve` replaces kubectl's reading of the kubeconfig. */
export async function invocation(
  command: Command,
  verb: string,
  words: readonly string[],
  { resolve = checkConfig, ...given }: Env & { readonly resolve?: typeof checkConfig },
): Promise<Invocation> {
  const { flags, args, beforeDash } = parseFlags(command.deaf ? [] : words, command.flags, verb);
  const missing = (command.required ?? []).filter((f) => !flags.has(f));
  if (missing.length > 0) {
    throw new KubectlError(`required flag(s) ${missing.map(quoted).join(', ')} not set`);
  }
  if (flags.text('dry-run') === 'unchanged') {
    given.err(klogWarning(given.transport.now(), 'helpers.go:719', BARE_DRY_RUN));
  }
  if (flags.has('record'))
    given.err('Flag --record has been deprecated, --record will be removed in the future\n');
  const connection = await resolve({ verb, flags, env: given }, command.flags);
  const { namespace, server = given.config.server } = connection;
  const env = { ...given, config: { ...given.config, server } };
  const [as, groups] = [flags.text('as'), flags.list('as-group')];
  const headers = {
    ...connection.headers,
    ...(as === '' ? {} : { 'impersonate-user': as }),
    ...(groups.length === 0 ? {} : { 'impersonate-group': groups.join('\n') }),
    ...(flags.has('as-uid') && { 'impersonate-uid': flags.text('as-uid') }),
  };
  const warn = (m: string): void => env.err(`Warning: ${m}\n`);
  const logged = loggingTransport(
    { ...env, transport: connected(env.transport, connection) },
    flags.int('v'),
  );
  const transport = timedTransport(logged, flags.text('request-timeout'));
  const chosen = flags.text('namespace');
  return {
    verb,
    args,
    beforeDash,
    flags,
    env,
    client: new Client(transport, warn, env.signal, headers),
    namespace: chosen === '' ? namespace : chosen,
    again: false,
    enforceNamespace: chosen !== '',
  };
}
