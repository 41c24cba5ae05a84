import { rfc3339 } from '../../../engine/sim/rfc3339.ts';
import type { Dict } from '../../../engine/go/template/templateValues.ts';
import type { Command, Invocation } from '../../kubectl/cli/Command.ts';
import type { FlagTable } from '../../../engine/kubectl/cli/flags.ts';
import { hasReason } from '../../../engine/kubectl/errors.ts';
import { kindNamed } from '../../kubectl/resources/resourceTypes.ts';
import type { Chart } from './chart/Chart.ts';
import { fillValues } from './chart/coalesce.ts';
import { resolveDependencies } from './chart/dependencies.ts';
import { checkOwners, deploy, installDefinitions, removeObjects, undoesFailure } from './deploy.ts';
import {
  APPLY_FLAGS,
  checkArguments,
  checkReleaseName,
  dryRunOf,
  INSTALL_FLAGS,
  isReleaseName,
  nameAndChart,
  switches,
  WAIT_FLAGS,
} from './flags.ts';
import { hooksFor, runHooks } from './hooks.ts';
import { logTo, prefixed, prefixing } from './messages.ts';
import type { Release } from './Release.ts';
import { allValues, deleteRelease, historyOf, readReleases, saveRelease } from './Release.ts';
import { joinManifests } from './render/manifests.ts';
import type { Wanted } from './render/renderRelease.ts';
import { installableChart, renderRelease } from './render/renderRelease.ts';
import { statusText } from './statusText.ts';
import { givenValues } from './values.ts';

const HISTORY_FLAG: FlagTable = { 'history-max': { type: 'int', initial: '10' } };
const UNDONE = 'due to rollback-on-failure being set: ';

async function newRelease(
  c: Invocation,
  given: Chart,
  wanted: Omit<Wanted, 'seesCluster'>,
): Promise<Release> {
  const { name, version, config, action } = wanted;
  const isDry = dryRunOf(c) !== 'none';
  const seesCluster = dryRunOf(c) !== 'client';
  const { chart, objects, hooks, notes } = await renderRelease(c, given, {
    ...wanted,
    seesCluster,
  });
  const done =
    c.flags.text('description') || `${action === 'install' ? 'Install' : 'Upgrade'} complete`;
  const last_deployed = rfc3339(c.client.transport.now());
  return {
    name,
    namespace: c.namespace,
    version,
    config,
    chart: { metadata: chart.metadata, values: chart.values },
    manifest: joinManifests(objects),
    hooks,
    info: {
      status: `pending-${action}`,
      description: isDry ? 'Dry run complete' : done,
      last_deployed,
      notes,
    },
  };
}

async function createNamespace({ client, namespace: name }: Invocation): Promise<void> {
  await client
    .create(kindNamed('namespaces'), '', { metadata: { name, labels: { name } } }, {})
    .catch((error: unknown) => {
      if (!hasReason(error, 'AlreadyExists')) throw error;
    });
}

/** `replaces` allows the name of a release that has failed or was uninstalled. */
async function install(
  c: Invocation,
  [name, path]: readonly [string, string],
  replaces: boolean,
): Promise<Release> {
  const config = givenValues(c);
  const chart = installableChart(c, path);
  checkReleaseName(name);
  const history = dryRunOf(c) === 'none' ? await readReleases(c, name) : [];
  const last = history.at(-1);
  if (last && !(replaces && /^(?:uninstalled|failed)$/.test(last.info.status)))
    throw new Error('release name check failed: cannot reuse a name that is still in use');
  if (dryRunOf(c) === 'none' && !c.flags.bool('skip-crds')) {
    const enabled = prefixing('chart dependencies processing failed: ', () =>
      resolveDependencies(chart, config, () => {}),
    );
    await installDefinitions(c, enabled);
  }
  const first = await newRelease(c, chart, { name, version: 1, action: 'install', config });
  const next = { ...first, version: (last?.version ?? 0) + 1 };
  const adopts = dryRunOf(c) !== 'client' && (await checkOwners(c, next, undefined));
  if (dryRunOf(c) !== 'none') return next;
  if (c.flags.bool('create-namespace')) await createNamespace(c);
  if (last?.info.status === 'uninstalled')
    await saveRelease(c, last, 'superseded', 'superseded by new release');
  // Helm installs over existing objects as it upgrades.
  const current = adopts ? { ...next, manifest: '' } : undefined;
  return deploy(c, next, history, current).catch(async (error: unknown) => {
    if (!undoesFailure(c) || (await readReleases(c, name)).length === 0) throw error;
    await uninstall(c, name);
    throw prefixed(`release ${name} failed, and has been uninstalled ${UNDONE}`, error);
  });
}

/** Without flags, the old values stay only if no new ones are given. */
function reusing(
  { flags, env }: Invocation,
  chart: Chart,
  given: Dict,
  current: Release,
): readonly [Chart, Dict] {
  const old = current.config ?? {};
  if (flags.bool('reset-values')) return [chart, given];
  if (!flags.bool('reuse-values') && !flags.bool('reset-then-reuse-values'))
    return [chart, Object.keys(given).length > 0 ? given : old];
  // `--reuse-values` also keeps the defaults of the old chart.
  const values = flags.bool('reuse-values') ? allValues(current) : chart.values;
  return [{ ...chart, values }, fillValues(given, old, { log: logTo(env.err) })];
}

async function undoUpgrade(c: Invocation, name: string, error: unknown): Promise<never> {
  if (!undoesFailure(c)) throw error;
  const good = (await historyOf(c, name)).findLast((r) =>
    /^(?:deployed|superseded)$/.test(r.info.status),
  );
  if (!good)
    throw prefixed(
      'unable to find a previously successful release when attempting to rollback. original upgrade error: ',
      error,
    );
  await rollBack(c, name, good.version).catch((second: unknown) => {
    throw prefixed(
      `an error occurred while rolling back the release. original upgrade error: ${(error as Error).message}: `,
      second,
    );
  });
  throw prefixed(`release ${name} failed, and has been rolled back ${UNDONE}`, error);
}

async function upgrade(
  c: Invocation,
  given: readonly [Chart, Dict],
  history: readonly Release[],
): Promise<Release> {
  const [name = ''] = c.args;
  if (!isReleaseName(name)) throw new Error(`release name is invalid: ${name}`);
  const last = history.at(-1);
  if (last?.info.status.startsWith('pending'))
    throw new Error('another operation (install/upgrade/rollback) is in progress');
  const current = history.findLast((r) => r.info.status === 'deployed') ?? last;
  if (!current || current.info.status.startsWith('uninstall'))
    throw new Error(`"${name}" has no deployed releases`);
  const [chart, config] = reusing(c, ...given, current);
  const next = await newRelease(c, chart, {
    name,
    version: last!.version + 1,
    action: 'upgrade',
    config,
  });
  await checkOwners(c, next, current);
  if (dryRunOf(c) !== 'none') return next;
  return deploy(c, next, history, current).catch((error: unknown) => undoUpgrade(c, name, error));
}

async function upgradeOrInstall(c: Invocation): Promise<void> {
  checkArguments(c, 2);
  const [name = '', path = ''] = c.args;
  const history = await readReleases(c, name);
  if (c.flags.bool('install') && (history.at(-1)?.info.status ?? 'uninstalled') === 'uninstalled') {
    c.env.out(`Release "${name}" does not exist. Installing it now.\n`);
    return c.env.out(statusText(c, await install(c, [name, path], true)));
  }
  const config = givenValues(c);
  const release = await upgrade(c, [installableChart(c, path), config], history).catch(
    (error: unknown) => {
      throw prefixed('UPGRADE FAILED: ', error);
    },
  );
  c.env.out(`Release "${name}" has been upgraded. Happy Helming!\n${statusText(c, release)}`);
}

async function rollBack(c: Invocation, name: string, given: number): Promise<void> {
  const history = await historyOf(c, name);
  const last = history.at(-1)!;
  const wanted = given || last.version - 1;
  const old = history.find((r) => r.version === wanted);
  if (!old) throw new Error(`release has no ${wanted} version`);
  if (dryRunOf(c) !== 'none') return;
  const info = {
    ...old.info,
    status: 'pending-rollback',
    description: `Rollback to ${wanted}`,
    last_deployed: rfc3339(c.client.transport.now()),
  };
  await deploy(c, { ...old, version: last.version + 1, info }, history, last);
}

async function uninstall(c: Invocation, name: string): Promise<void> {
  const history = await readReleases(c, name);
  const last = history.at(-1);
  if (!last && c.flags.bool('ignore-not-found')) return;
  if (!last) throw new Error(`uninstall: Release not loaded: ${name}: release: not found`);
  if (dryRunOf(c) !== 'none') return;
  const keeps = c.flags.bool('keep-history');
  let failure: unknown;
  if (last.info.status !== 'uninstalled') {
    if (hooksFor(last, 'pre-delete').length > 0)
      await saveRelease(c, last, 'uninstalling', 'Deletion in progress (or silently failed)');
    await runHooks(c, last, 'pre-delete');
    const kept = (await removeObjects(c, last))
      .map((info) => `[${info.kind.kind}] ${info.name}\n`)
      .join('');
    if (kept && c.verb === 'uninstall')
      c.env.out(`These resources were kept due to the resource policy:\n${kept}\n`);
    failure = await runHooks(c, last, 'post-delete').catch((error: unknown) => error);
  } else if (keeps) throw new Error(`the release named "${name}" is already deleted`);
  for (const r of history) {
    if (!keeps) await deleteRelease(c, r);
    else if (r === last)
      await saveRelease(
        c,
        r,
        'uninstalled',
        c.flags.text('description') || 'Uninstallation complete',
      );
    else if (r.info.status === 'deployed') await saveRelease(c, r, 'superseded');
  }
  if (failure) throw prefixed('uninstallation completed with 1 error(s): ', failure);
}

/** The verbs of helm that change releases. Models: helm pkg/action */
export const CHANGE_VERBS: Readonly<Record<string, Command>> = {
  install: {
    flags: {
      ...INSTALL_FLAGS,
      'generate-name': { type: 'bool', short: 'g' },
      replace: { type: 'bool' },
    },
    async run(c) {
      checkArguments(c, 1, Infinity);
      try {
        c.env.out(statusText(c, await install(c, nameAndChart(c), c.flags.bool('replace'))));
      } catch (error) {
        throw prefixed('INSTALLATION FAILED: ', error);
      }
    },
  },
  upgrade: {
    flags: {
      ...INSTALL_FLAGS,
      ...HISTORY_FLAG,
      ...switches('reset-then-reuse-values reset-values reuse-values'),
      install: { type: 'bool', short: 'i' },
    },
    run: upgradeOrInstall,
  },
  rollback: {
    flags: { ...APPLY_FLAGS, ...HISTORY_FLAG },
    async run(c) {
      checkArguments(c, 1, Infinity);
      const [name = '', revision = '0'] = c.args;
      if (!/^\d+$/.test(revision))
        throw new Error(
          `could not convert revision to a number: strconv.Atoi: parsing "${revision}": invalid syntax`,
        );
      await rollBack(c, name, Number(revision));
      c.env.out('Rollback was a success! Happy Helming!\n');
    },
  },
  uninstall: {
    flags: {
      ...WAIT_FLAGS,
      ...switches('dry-run ignore-not-found keep-history'),
      cascade: { type: 'string', initial: 'background' },
      description: { type: 'string' },
    },
    async run(c) {
      checkArguments(c, 1, Infinity);
      const cascade = c.flags.text('cascade');
      if (!/^(?:background|foreground|orphan)$/.test(cascade))
        throw new Error(
          `invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`,
        );
      for (const name of c.args) {
        await uninstall(c, name);
        c.env.out(`release "${name}" uninstalled\n`);
      }
    },
  },
};
