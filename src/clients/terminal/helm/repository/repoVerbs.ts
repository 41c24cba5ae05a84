import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { childPath } from '../../../../engine/shell/paths.ts';
import { toBytes } from '../../../../engine/go/bytes.ts';
import { alignRows } from '../../../../engine/shell/tools/units.ts';
import { rfc3339 } from '../../../../engine/sim/rfc3339.ts';
import type { Command, Env, Invocation } from '../../../kubectl/cli/Command.ts';
import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import { loadChart } from '../chart/Chart.ts';
import { writtenMetadata } from '../chart/metadata.ts';
import {
  isSameRepository,
  readRepositories,
  reportUpdate,
  repositoryNote,
  writeRepositories,
} from './repositories.ts';
import { compareVersions, parseVersion } from '../functions/semverCompare.ts';

const DELETED_REPOSITORY = /\/\/kubernetes-charts(?:-(incubator))?\.storage\.googleapis\.com/;

async function add(c: Invocation): Promise<void> {
  const [name = '', url = ''] = c.args;
  if (c.args.length !== 2) throw new Error('"helm repo add" requires 2 arguments');
  const deleted = DELETED_REPOSITORY.exec(url);
  if (deleted)
    throw new Error(
      `repo "${url}" is no longer available; try "https://charts.helm.sh/${deleted[1] ?? 'stable'}" instead`,
    );
  if (name.includes('/'))
    throw new Error(
      `repository name (${name}) contains '/', please specify a different name without '/'`,
    );
  if (!/^https?:\/\/./.test(url)) throw new Error(`could not find protocol handler for: ${url}`);
  const all = readRepositories(c.env);
  if (all.has(name) && !c.flags.bool('force-update')) {
    if (!isSameRepository(all.get(name)!, url))
      throw new Error(`repository name (${name}) already exists, please specify a different name`);
    return c.env.out(`"${name}" already exists with the same configuration, skipping\n`);
  }
  writeRepositories(c.env, all.set(name, url));
  c.env.out(`"${name}" has been added to your repositories\n`);
  c.env.err(repositoryNote(url));
}

async function update({ args, env }: Invocation): Promise<void> {
  const all = readRepositories(env);
  if (all.size === 0) throw new Error('no repositories found. You must add one before updating');
  const unknown = args.find((name) => !all.has(name));
  if (unknown !== undefined)
    throw new Error(`no repositories found matching '${unknown}'.  Nothing will be updated`);
  reportUpdate(env, new Map([...all].filter(([name]) => args.length === 0 || args.includes(name))));
}

async function list(c: Invocation): Promise<void> {
  const all = readRepositories(c.env);
  if (all.size === 0) c.env.err('no repositories to show\n');
  else c.env.out(`${alignRows([['NAME', 'URL'], ...all], '', '\t').join('\n')}\n`);
}

async function remove(c: Invocation): Promise<void> {
  if (c.args.length === 0) throw new Error('"helm repo remove" requires at least 1 argument');
  const all = readRepositories(c.env);
  for (const name of c.args) {
    if (!all.delete(name)) throw new Error(`no repo named "${name}" found`);
    writeRepositories(c.env, all);
    c.env.out(`"${name}" has been removed from your repositories\n`);
  }
}

/** Returns the charts in a folder and one level below it, newest first. Models: helm pkg/repo IndexDirectory */
function packagedCharts(env: Env, directory: string, names: readonly string[]) {
  const below = names.flatMap((name) =>
    (env.listFiles?.(childPath(directory, name)) ?? []).map((file) => `${name}/${file}`),
  );
  return [...names, ...below]
    .filter((file) => file.endsWith('.tgz'))
    .flatMap((file) => {
      try {
        const { metadata } = loadChart(env, childPath(directory, file));
        return { file, metadata, version: parseVersion(metadata.version) };
      } catch {
        // Helm assumes that such an archive is not a chart.
        return [];
      }
    })
    .sort((a, b) => compareVersions(b.version, a.version));
}

async function index({ args, env, flags }: Invocation): Promise<void> {
  const [directory = ''] = args;
  if (args.length !== 1) throw new Error('"helm repo index" requires 1 argument');
  const names = env.listFiles?.(directory);
  if (!names) throw new Error(`open ${directory}: no such file or directory`);
  const created = rfc3339(env.transport.now());
  const entries = new Map<string, object[]>();
  for (const { file, metadata } of packagedCharts(env, directory, names)) {
    const path = childPath(directory, file);
    const digest = bytesToHex(sha256(toBytes(env.readFile?.(path) ?? '')));
    const urls = [flags.has('url') ? childPath(flags.text('url'), file) : file];
    const name = metadata.name;
    entries.set(name, [
      ...(entries.get(name) ?? []),
      { ...writtenMetadata(metadata), created, digest, urls },
    ]);
  }
  env.writeFile?.(
    childPath(directory, 'index.yaml'),
    goYaml({ apiVersion: 'v1', entries: Object.fromEntries(entries), generated: created }),
  );
}

/** The verbs of `helm repo`. */
export const REPO_VERBS: Readonly<Record<string, Command>> = {
  'repo add': { flags: { 'force-update': { type: 'bool' } }, run: add },
  'repo list': { flags: {}, run: list },
  'repo remove': { flags: {}, run: remove },
  'repo update': { flags: {}, run: update },
  'repo index': { flags: { url: { type: 'string' } }, run: index },
};
