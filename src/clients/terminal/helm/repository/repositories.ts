import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import type { Env } from '../../../kubectl/cli/Command.ts';
import { listAt, textAt } from '../../../kubectl/print/read.ts';
import { HELM_REPOSITORIES_FILE } from '../../helmRepositoriesFile.ts';
import { HOME } from '../../HomeFiles.ts';
import type { BuiltInChart } from '../builtin/builtInCharts.ts';
import { BUILT_IN_CHARTS } from '../builtin/builtInCharts.ts';
import { parseValues } from '../values.ts';

/** What to do about a chart that is not built in. */
export const BRING_CHART =
  'run "helm pull --untar" on your own computer, drag the folder onto the page (or start "kubarium shell" beside it), and install ./FOLDER';

const fileOf = ({ variables }: Env): string =>
  `${variables?.['HOME'] ?? HOME}/${HELM_REPOSITORIES_FILE}`;

/** Returns the URLs of the added repositories by name. */
export function readRepositories(env: Env): Map<string, string> {
  const entries = listAt(
    parseValues(env.readFile?.(fileOf(env)) ?? '', fileOf(env)),
    'repositories',
  );
  return new Map(entries.map((entry) => [textAt(entry, 'name'), textAt(entry, 'url')]));
}

/** Replaces the list of repositories. */
export function writeRepositories(env: Env, all: ReadonlyMap<string, string>): void {
  env.writeFile?.(
    fileOf(env),
    goYaml({ repositories: [...all].map(([name, url]) => ({ name, url })) }),
  );
}

/** Returns whether two URLs name the same repository. */
export function isSameRepository(a: string, b: string): boolean {
  return a.replace(/\/$/, '') === b.replace(/\/$/, '');
}

/** Returns the charts to which a repository's URL leads. */
export function chartsAt(url: string): readonly BuiltInChart[] {
  return BUILT_IN_CHARTS.filter(({ addresses }) =>
    addresses.some((own) => isSameRepository(own, url)),
  );
}

/** Returns the line that says what a repository has here. */
export function repositoryNote(url: string): string {
  const names = chartsAt(url).map(({ name }) => name);
  return names.length > 0
    ? `note: nothing is downloaded. Here, this repository has only small charts written for Kubarium: ${names.join(', ')}\n`
    : `Warning: not modelled: the charts at ${url}. To use one, ${BRING_CHART}\n`;
}

/** Prints the report of an update. Built-in charts never change, so there is nothing to store. */
export function reportUpdate(env: Env, repositories: ReadonlyMap<string, string>): void {
  env.out('Hang tight while we grab the latest from your chart repositories...\n');
  for (const [name, url] of repositories) {
    if (chartsAt(url).length === 0) env.err(repositoryNote(url));
    else env.out(`...Successfully got an update from the "${name}" chart repository\n`);
  }
  env.out('Update Complete. ⎈Happy Helming!⎈\n');
}
