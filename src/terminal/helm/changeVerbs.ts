import { rfc3339 } from '../../engine/sim/rfc3339.ts';
import type { Command, Invocation } from '../../kubectl/cli/Command.ts';
import type { FlagTable } from '../../kubectl/cli/flags.ts';
import { hasReason } from '../../kubectl/client/errors.ts';
import { textAt } from '../../kubectl/print/read.ts';
import { kindNamed } from '../../kubectl/resources/resourceTypes.ts';
import type { Chart } from './Chart.ts';
import { loadChart } from './Chart.ts';
import { deploy, removeObjects } from './deploy.ts';
import type { Release } from './Release.ts';
import { deleteRelease, historyOf, readReleases, saveRelease, statusText } from './Release.ts';
import { render } from './render.ts';
import { givenValues, mergeValues, VALUE_FLAGS } from './values.ts';

const WAIT_FLAGS: FlagTable = {
  wait: { type: 'bool' },
  timeout: { type: 'duration', initial: '5m' },
};
const APPLY_FLAGS: FlagTable = { ...WAIT_FLAGS, 'force-conflicts': { type: 'bool' } };

/** `--version` only selects among the charts of a repository. */
const INSTALL_FLAGS: FlagTable = {
  ...VALUE_FLAGS,
  ...APPLY_FLAGS,
  'create-namespace': { type: 'bool' },
  'dry-run': { type: 'string', bare: 'client', initial: 'none' },
  'no-hooks': { type: 'bool' },
  'skip-crds': { type: 'bool' },
  version: { type: 'string' },
};

const NAME = /^[a-z\d](?:[-a-z\d.]{0,51}[a-z\d])?$/;

function nextRelease(
  c: Invocation,
  name: string,
  chart: Chart,
  history: readonly Release[],
): Release {
  const { flags, namespace } = c;
  const last = history.findLast((r) => r.info.status === 'deployed') ?? history.at(-1);
  const given = givenValues(c);
  const reuses =
    !flags.bool('reset-values') && (flags.bool('reuse-values') || Object.keys(given).length === 0);
  const config = reuses ? mergeValues(last?.config ?? {}, given) : given;
  const target = { name, namespace, version: (history.at(-1)?.version ?? 0) + 1, config };
  const { documents, notes } = render(chart, target);
  const hook = documents.find((d) => /pre-|post-/.test(d.hook));
  if (hook && !flags.bool('no-hooks'))
    throw new Error(`not modelled: the hook ${hook.path}; add --no-hooks`);
  if (!flags.bool('skip-crds') && [...chart.files.keys()].some((path) => path.startsWith('crds/')))
    throw new Error('not modelled: the folder crds; apply it with kubectl and add --skip-crds');
  if (chart.files.has('values.schema.json'))
    c.env.err('Warning: not modelled: values.schema.json\n');
  const action = last ? 'Upgrade' : 'Install';
  return {
    ...target,
    chart: { metadata: chart.metadata, values: chart.values },
    manifest: documents.map((d) => (d.hook === '' ? d.text : '')).join(''),
    info: {
      status: `pending-${action.toLowerCase()}`,
      description: `${flags.text('dry-run') === 'none' ? action : 'Dry run'} complete`,
      last_deployed: rfc3339(c.client.transport.now()),
      notes,
    },
  };
}

function checkHistory(
  { verb, flags, env }: Invocation,
  name: string,
  last: Release | undefined,
): void {
  if (last && verb === 'install') throw new Error('cannot reuse a name that is still in use');
  if (last?.info.status.startsWith('pending'))
    throw new Error('another operation (install/upgrade/rollback) is in progress');
  if (last || verb === 'install') return;
  if (!flags.bool('install')) throw new Error(`"${name}" has no deployed releases`);
  env.out(`Release "${name}" does not exist. Installing it now.\n`);
}

async function installOrUpgrade(c: Invocation): Promise<void> {
  const { args, flags, env, client } = c;
  const generates = flags.bool('generate-name');
  if (args.length !== (generates ? 1 : 2)) throw new Error(`usage: helm ${c.verb} NAME CHART`);
  const chart = loadChart(env, args.at(-1)!);
  const name = generates
    ? `${textAt(chart.metadata, 'name')}-${Math.floor(client.transport.now() / 1e6)}`
    : args[0]!;
  if (!NAME.test(name)) throw new Error(`release name "${name}": invalid release name`);
  const history = await readReleases(c, name);
  checkHistory(c, name, history.at(-1));
  const next = nextRelease(c, name, chart, history);
  if (flags.text('dry-run') !== 'none')
    return env.out(statusText(next, `MANIFEST:\n${next.manifest}\n`));
  if (flags.bool('create-namespace')) {
    const metadata = { name: c.namespace, labels: { name: c.namespace } };
    await client.create(kindNamed('namespaces'), '', { metadata }, {}).catch((error: unknown) => {
      if (!hasReason(error, 'AlreadyExists')) throw error;
    });
  }
  const deployed = await deploy(c, next, history);
  if (history.length > 0) env.out(`Release "${name}" has been upgraded. Happy Helming!\n`);
  env.out(statusText(deployed));
}

async function rollback(c: Invocation): Promise<void> {
  const history = await historyOf(c);
  const { version } = history.at(-1)!;
  const wanted = Number(c.args[1] ?? 0) === 0 ? String(version - 1) : c.args[1];
  const old = history.find((r) => String(r.version) === wanted);
  if (!old) throw new Error(`release has no ${wanted} version`);
  const info = {
    ...old.info,
    status: 'pending-rollback',
    description: `Rollback to ${wanted}`,
    last_deployed: rfc3339(c.client.transport.now()),
  };
  await deploy(c, { ...old, version: version + 1, info }, history);
  c.env.out('Rollback was a success! Happy Helming!\n');
}

async function uninstall(c: Invocation): Promise<void> {
  for (const name of [c.args[0], ...c.args.slice(1)]) {
    if (name && c.flags.bool('ignore-not-found') && (await readReleases(c, name)).length === 0)
      continue;
    const history = await historyOf(c, name);
    await removeObjects(c, history);
    if (c.flags.bool('keep-history'))
      await saveRelease(c, history.at(-1)!, 'uninstalled', 'Uninstallation complete');
    else for (const r of history) await deleteRelease(c, r);
    c.env.out(`release "${name}" uninstalled\n`);
  }
}

/** The verbs of helm that change releases. */
export const CHANGE_VERBS: Readonly<Record<string, Command>> = {
  install: {
    flags: { ...INSTALL_FLAGS, 'generate-name': { type: 'bool', short: 'g' } },
    run: installOrUpgrade,
  },
  upgrade: {
    flags: {
      ...INSTALL_FLAGS,
      install: { type: 'bool', short: 'i' },
      'reset-values': { type: 'bool' },
      'reuse-values': { type: 'bool' },
    },
    run: installOrUpgrade,
  },
  rollback: { flags: APPLY_FLAGS, run: rollback },
  uninstall: {
    flags: {
      ...WAIT_FLAGS,
      'ignore-not-found': { type: 'bool' },
      'keep-history': { type: 'bool' },
    },
    run: uninstall,
  },
};
