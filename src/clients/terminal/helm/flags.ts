import type { Env, Invocation } from '../../kubectl/cli/Command.ts';
import type { Flags, FlagTable } from '../../../engine/kubectl/cli/flags.ts';
import { VALUE_FLAGS } from './values.ts';

/** Declares flags without a value. */
export function switches(names: string): FlagTable {
  return Object.fromEntries(names.split(' ').map((name) => [name, { type: 'bool' }]));
}

/** The flags of all verbs. */
export const GLOBAL_FLAGS: FlagTable = {
  namespace: { type: 'string', short: 'n' },
  kubeconfig: { type: 'string' },
  'kube-context': { type: 'string' },
  'kube-as-user': { type: 'string' },
  'kube-token': { type: 'string' },
  debug: { type: 'bool' },
};

/** The flags of verbs that create or delete objects. */
export const WAIT_FLAGS: FlagTable = {
  wait: { type: 'string', bare: 'watcher', initial: 'hookOnly' },
  timeout: { type: 'duration', initial: '5m' },
  'no-hooks': { type: 'bool' },
};

/** The flags of verbs that apply a revision. */
export const APPLY_FLAGS: FlagTable = {
  ...WAIT_FLAGS,
  ...switches('force-conflicts wait-for-jobs'),
  'dry-run': { type: 'string', bare: 'client', initial: 'none' },
};

/** The flags that select a chart in a repository. */
export const REPOSITORY_FLAGS: FlagTable = {
  devel: { type: 'bool' },
  repo: { type: 'string' },
  version: { type: 'string' },
};

/** The flags of verbs that render a chart. */
export const INSTALL_FLAGS: FlagTable = {
  ...REPOSITORY_FLAGS,
  ...VALUE_FLAGS,
  ...APPLY_FLAGS,
  ...switches(
    'create-namespace dependency-update hide-notes render-subchart-notes rollback-on-failure skip-crds skip-schema-validation take-ownership',
  ),
  atomic: { type: 'bool', hidden: true },
  description: { type: 'string' },
};

const NAME = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

/** Returns whether a release can have a name. */
export function isReleaseName(name: string): boolean {
  return name.length <= 53 && NAME.test(name);
}

/** Throws when a new release cannot have a name. */
export function checkReleaseName(name: string): void {
  if (isReleaseName(name)) return;
  const why =
    name === ''
      ? 'no name provided'
      : `invalid release name, must match regex ${NAME.source} and the length must not be longer than 53`;
  throw new Error(`release name check failed: release name ${JSON.stringify(name)}: ${why}`);
}

const USAGES: Readonly<Record<string, string>> = {
  create: 'NAME ',
  install: '[NAME] [CHART] ',
  lint: 'PATH ',
  list: '',
  pull: '[chart URL | repo/chartname] [...] ',
  rollback: '<RELEASE> [REVISION] ',
  show: '[CHART] ',
  template: '[NAME] [CHART] ',
  test: '[RELEASE] ',
  uninstall: 'RELEASE_NAME [...] ',
  upgrade: '[RELEASE] [CHART] ',
};

/** Throws unless a verb has `least` arguments, or at most `most`. */
export function checkArguments({ verb, args }: Invocation, least: number, most = least): void {
  if (args.length >= least && args.length <= most) return;
  const count = `${most > least ? 'at least ' : ''}${least} argument${least === 1 ? '' : 's'}`;
  const needs = most === 0 ? 'accepts no arguments' : `requires ${count}`;
  const usage = `helm ${verb} ${USAGES[verb.split(' ')[0]!] ?? 'RELEASE_NAME '}[flags]`;
  throw new Error(`"helm ${verb}" ${needs}\n\nUsage:  ${usage}`);
}

/** Returns the release and the chart that `install` or `template` names. */
export function nameAndChart(
  { args, flags, env }: Invocation,
  unnamed?: string,
): readonly [name: string, path: string] {
  const [first = '', second, ...more] = args;
  const generates = flags.bool('generate-name');
  if (more.length > 0)
    throw new Error(`expected at most two arguments, unexpected arguments: ${more.join(', ')}`);
  if (second !== undefined && generates)
    throw new Error('cannot set --generate-name and also specify a name');
  if (second !== undefined) return [first, second];
  if (unnamed) return [unnamed, first];
  if (!generates) throw new Error('must either provide a name or specify --generate-name');
  const base = first.split('/').findLast(Boolean)?.replace(/^\.$/, 'chart').split('.')[0];
  return [`${base ?? 'chart'}-${Math.floor(env.transport.now() / 1e6)}`, first];
}

/** Returns what `--dry-run` asks for. */
export function dryRunOf({ flags }: Invocation): 'none' | 'client' | 'server' {
  const given = flags.text('dry-run');
  if (given === 'none' || given === 'client' || given === 'server') return given;
  if (/^(?:true|false|)$/.test(given)) return given === 'true' ? 'client' : 'none';
  throw new Error(
    `invalid dry-run value (${JSON.stringify(given)}). Must be "none", "server", or "client"`,
  );
}

/** Returns the flags with which kubectl connects in the same way. */
export function kubectlWords(flags: Flags, env: Env): readonly string[] {
  const given = {
    namespace: flags.text('namespace') || env.variables?.['HELM_NAMESPACE'],
    kubeconfig: flags.text('kubeconfig'),
    context: flags.text('kube-context'),
    as: flags.text('kube-as-user'),
    token: flags.text('kube-token'),
  };
  return Object.entries(given).flatMap(([name, value]) => (value ? `--${name}=${value}` : []));
}
