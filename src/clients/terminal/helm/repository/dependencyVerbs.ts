// Models: helm pkg/downloader Manager, internal/resolver

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { toBytes } from '../../../../engine/go/bytes.ts';
import { rfc3339 } from '../../../../engine/sim/rfc3339.ts';
import { goJson } from '../../../../engine/go/json/goJson.ts';
import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import type { Command, Env, Invocation } from '../../../kubectl/cli/Command.ts';
import { textAt } from '../../../kubectl/print/read.ts';
import type { Chart } from '../chart/Chart.ts';
import { chartFileText, chartTitle, loadChart } from '../chart/Chart.ts';
import type { Dependency } from '../chart/metadata.ts';
import { readMetadata } from '../chart/metadata.ts';
import { saveArchive } from '../chart/saveArchive.ts';
import { switches } from '../flags.ts';
import { cleanPath } from '../functions/addresses.ts';
import { isInRange, semverCompare } from '../functions/semverCompare.ts';
import { prefixing } from '../messages.ts';
import { tableText } from '../printRows.ts';
import { readMap } from '../values.ts';
import { repositoryChart } from './locateChart.ts';
import { isSameRepository, readRepositories, reportUpdate } from './repositories.ts';

/** A dependency with the chart that satisfies it. */
interface Resolved {
  readonly locked: Required<Pick<Dependency, 'name' | 'repository' | 'version'>>;
  readonly chart: Chart;
}

const LOCAL = 'file://';
const FIELDS = [
  'name',
  'version',
  'repository',
  'condition',
  'tags',
  'enabled',
  'import-values',
  'alias',
] as const;

const isRemote = (repository: string): boolean =>
  repository !== '' && !repository.startsWith(LOCAL);
const stemOf = ({ metadata }: Chart): string =>
  metadata.apiVersion === 'v1' ? 'requirements' : 'Chart';

/** Equals Helm's digest, so that each accepts the other's lock file. */
function digestOf(...lists: readonly (readonly Dependency[])[]): string {
  const json = (dependency: Dependency): string => {
    const pairs = FIELDS.map((field) => [field, goJson(dependency[field] ?? '')] as const)
      .filter(([field, text]) => field === 'repository' || !/^(?:""|\[\]|false)$/.test(text))
      .map(([field, text]) => `"${field}":${text}`);
    return `{${pairs.join()}}`;
  };
  const text = `[${lists.map((list) => `[${list.map(json).join()}]`).join()}]`;
  return `sha256:${bytesToHex(sha256(toBytes(text)))}`;
}

function readLock(chart: Chart) {
  const name = `${stemOf(chart)}.lock`;
  const text = chartFileText(chart.files, name);
  if (text === undefined) return undefined;
  return prefixing(`cannot load ${name}: `, () => ({
    digest: textAt(readMap(text), 'digest'),
    dependencies: readMetadata(text).dependencies?.filter(Boolean) ?? [],
  }));
}

function unpackedChart(env: Env, folder: string): Chart {
  if (env.listFiles?.(folder)) return loadChart(env, folder);
  if (env.readFile?.(folder) !== undefined) throw new Error('only unpacked charts can be updated');
  throw new Error(`could not find ${folder}: stat ${folder}: no such file or directory`);
}

/** Returns the dependencies with URLs in place of `@NAME` and `alias:NAME`. */
function declared(env: Env, { metadata }: Chart): readonly Dependency[] {
  return (metadata.dependencies ?? []).map((dependency) => {
    const { repository = '' } = dependency;
    if (repository === '' || repository.includes('://')) return dependency;
    const url = readRepositories(env).get(/^(?:@|alias:)(.*)/.exec(repository)?.[1] ?? '');
    if (url) return { ...dependency, repository: url };
    throw new Error(
      `no repository definition for ${repository}. Please add them via 'helm repo add'`,
    );
  });
}

function sourceOf(
  env: Env,
  folder: string,
  { name = '', version = '', repository = '' }: Dependency,
): Chart {
  prefixing(`dependency "${name}" has an invalid version/constraint format: `, () =>
    semverCompare(version, '0.0.0'),
  );
  if (isRemote(repository)) return repositoryChart(env, repository, name, version);
  const given = repository ? repository.slice(LOCAL.length) : `charts/${name}`;
  const path = cleanPath(given.startsWith('/') ? given : `${folder}/${given}`);
  if (!env.listFiles?.(path)) throw new Error(`directory ${path} not found`);
  return loadChart(env, path);
}

/** Finds all charts before anything is written, so that a failure leaves `charts/` as it was. */
function resolve(
  { env, flags }: Invocation,
  folder: string,
  all: readonly Dependency[],
): readonly Resolved[] {
  const repositories = readRepositories(env);
  if (repositories.size > 0 && !flags.bool('skip-refresh')) reportUpdate(env, repositories);
  return all.map((dependency) => {
    const { name = '', repository = '', version = '' } = dependency;
    return { locked: { name, repository, version }, chart: sourceOf(env, folder, dependency) };
  });
}

const fits = ({ locked, chart }: Resolved): boolean =>
  isInRange(locked.version, chart.metadata.version);

/** Returns the archives and folders in `charts/`. */
function vendored(env: Env, folder: string) {
  return (env.listFiles?.(`${folder}/charts`) ?? [])
    .filter((name) => /^[^._]/.test(name))
    .map((name) => cleanPath(`${folder}/charts/${name}`))
    .map((path) => ({ path, isArchive: path.endsWith('.tgz') }))
    .filter(({ path, isArchive }) => isArchive || env.listFiles?.(path)?.includes('Chart.yaml'))
    .map((entry) => ({ ...entry, chart: loadChart(env, entry.path) }));
}

function save(env: Env, folder: string, all: readonly Resolved[]): void {
  env.out(`Saving ${all.length} charts\n`);
  for (const one of all) {
    const { name, repository, version } = one.locked;
    if (isRemote(repository)) env.out(`Downloading ${name} from repo ${repository}\n`);
    if (!repository)
      env.out(
        `Dependency ${name} did not declare a repository. Assuming it exists in the charts directory\n`,
      );
    if (fits(one)) continue;
    const why = repository
      ? `can't get a valid version for dependency ${name}`
      : `dependency ${name} at version ${one.chart.metadata.version} does not satisfy the constraint ${version}`;
    env.out(`Save error occurred:  ${why}\n`);
    throw new Error(why);
  }
  const isWanted = (path: string, { metadata }: Chart): boolean =>
    all.some(({ locked, chart }) =>
      locked.repository
        ? path.endsWith(`/${chartTitle(chart)}.tgz`)
        : locked.name === metadata.name,
    );
  const outdated = vendored(env, folder).filter(
    (old) => old.isArchive && !isWanted(old.path, old.chart),
  );
  for (const { locked, chart } of all)
    if (locked.repository) saveArchive(env, chart, `${folder}/charts`);
  env.out('Deleting outdated charts\n');
  for (const { path } of outdated) env.files?.remove(path);
}

/** Packs the newest matching version of each dependency into `charts/`, and writes the lock file. */
export function updateDependencies(c: Invocation, folder: string): void {
  const { env } = c;
  const parent = unpackedChart(env, folder);
  if (!parent.metadata.dependencies) return;
  const [wanted, old] = [declared(env, parent), readLock(parent)];
  const all = resolve(c, folder, wanted);
  const unmet = all
    .filter((one) => one.locked.repository && !fits(one))
    .map(
      ({ locked }) =>
        `"${locked.name}" (repository "${locked.repository}", version "${locked.version}")`,
    );
  if (unmet.length > 0)
    throw new Error(
      `can't get a valid version for ${unmet.length} subchart(s): ${unmet.join(', ')}. Make sure a matching chart version exists in the repo, or change the version constraint in Chart.yaml`,
    );
  save(env, folder, all);
  const dependencies = all.map(({ locked, chart }) =>
    locked.repository ? { ...locked, version: chart.metadata.version } : locked,
  );
  const digest = digestOf(wanted, dependencies);
  const lock = { dependencies, digest, generated: rfc3339(env.transport.now()) };
  if (old?.digest !== digest) env.writeFile?.(`${folder}/${stemOf(parent)}.lock`, goYaml(lock));
}

function build(c: Invocation, folder: string): void {
  const { env } = c;
  const parent = unpackedChart(env, folder);
  const [lock, stem] = [readLock(parent), stemOf(parent)];
  if (!lock) return updateDependencies(c, folder);
  if (lock.digest !== digestOf(declared(env, parent), lock.dependencies))
    throw new Error(
      `the lock file (${stem}.lock) is out of sync with the dependencies file (${stem}.yaml). Please update the dependencies${stem === 'Chart' ? " with 'helm dependency update'" : ''}`,
    );
  const added = [...readRepositories(env).values()];
  const missing = lock.dependencies
    .map(({ repository = '' }) => repository)
    .filter((url) => url.startsWith('http') && !added.some((own) => isSameRepository(own, url)));
  if (missing.length > 0)
    throw new Error(
      `no repository definition for ${missing.join(', ')}. Please add the missing repos via 'helm repo add'`,
    );
  save(env, folder, resolve(c, folder, lock.dependencies));
}

function list({ env }: Invocation, folder: string): void {
  const { metadata, subcharts } = loadChart(env, folder);
  if (!metadata.dependencies)
    return env.out(`WARNING: no dependencies at ${cleanPath(`${folder}/charts`)}\n`);
  const present = vendored(env, folder);
  const statusOf = (name: string, range: string): string => {
    const archives = present.filter(
      ({ isArchive, chart }) => isArchive && chart.metadata.name === name,
    );
    const chart = archives[0]?.chart ?? subcharts.findLast((own) => own.metadata.name === name);
    if (!chart) return 'missing';
    if (archives.length > 1) return 'too many matches';
    if (!isInRange(range, chart.metadata.version))
      return range ? 'wrong version' : 'invalid version';
    return archives.length > 0 ? 'ok' : 'unpacked';
  };
  const rows = metadata.dependencies.map(({ name = '', version = '', repository = '' }) => [
    name,
    version,
    repository,
    statusOf(name, version),
  ]);
  env.out(`${tableText([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows])}\n`);
  for (const { path, chart } of present)
    if (!rows.some(([name]) => name === chart.metadata.name))
      env.out(`WARNING: "${path}" is not in Chart.yaml.\n`);
}

const inFolder = (run: (c: Invocation, folder: string) => void, flags = {}): Command => ({
  flags,
  async run(c) {
    if (c.args.length > 1)
      throw new Error(
        `"helm ${c.verb}" accepts at most 1 argument\n\nUsage:  helm ${c.verb} CHART [flags]`,
      );
    run(c, cleanPath(c.args[0] ?? '.'));
  },
});

/** The verbs of `helm dependency`. */
export const DEPENDENCY_VERBS: Readonly<Record<string, Command>> = {
  'dependency build': inFolder(build, switches('skip-refresh')),
  'dependency list': inFolder(list),
  'dependency update': inFolder(updateDependencies, switches('skip-refresh')),
};
