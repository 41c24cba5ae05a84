import type { Env, Invocation } from '../../../kubectl/cli/Command.ts';
import { BITNAMI, BUILT_IN_CHARTS, builtInFiles, STABLE } from '../builtin/builtInCharts.ts';
import type { Chart } from '../chart/Chart.ts';
import { chartOf, loadChart } from '../chart/Chart.ts';
import { semverCompare, versionInRange } from '../functions/semverCompare.ts';
import { BRING_CHART, chartsAt, isSameRepository, readRepositories } from './repositories.ts';

/** Returns why the published chart would fail on a real cluster, or ''. */
function failureNote(url: string, name: string, isOwnVersion: boolean): string {
  if (isSameRepository(url, STABLE))
    return 'note: the stable repository was retired in 2020. Its charts use other names for some values, and may not install on a current cluster\n';
  if (!BITNAMI.some((address) => isSameRepository(url, address))) return '';
  // Bitnami's other charts have moved to the tag `latest`, which remains: bitnami/containers#83267.
  if (name === 'mysql')
    return `note: on a real cluster, the published chart ends in ImagePullBackOff, because its image was removed from Docker Hub. A copy without updates is at bitnamilegacy/${name}\n`;
  return isOwnVersion
    ? ''
    : `note: on a real cluster, versions of this chart from before September 2025 end in ImagePullBackOff, because their images were removed from Docker Hub. Copies without updates are at bitnamilegacy/${name}\n`;
}

/**
 * Returns a repository's chart, and says how the published one differs. If none of its own versions
 * is in the range, it takes a number that is, so that file names and lock files are as a guide expects.
 */
export function repositoryChart(env: Env, url: string, name: string, range: string): Chart {
  const chart = chartsAt(url).find((own) => own.name === name);
  if (!chart) {
    const elsewhere = BUILT_IN_CHARTS.find((own) => own.name === name)?.addresses[0];
    const offer = elsewhere
      ? `Kubarium has its own ${name} chart at ${elsewhere}`
      : `the built-in charts are ${BUILT_IN_CHARTS.map((own) => own.name).join(', ')}`;
    throw new Error(
      `not modelled: the chart "${name}" from ${url}; ${offer}.\nTo use this one, ${BRING_CHART}`,
    );
  }
  const listed = Object.keys(chart.versions).find((own) => semverCompare(range || '*', own));
  const version = listed ?? versionInRange(range);
  if (!version) throw new Error(`no chart version found for ${name}-${range}`);
  env.err(
    `note: nothing is downloaded; using Kubarium's own small ${name} chart in place of the published one\n`,
  );
  const found = chartOf(builtInFiles(chart, version));
  const app = found.metadata.appVersion;
  if (!listed)
    env.err(
      `note: this chart is only labeled ${version}, and runs ${name} ${app}. The published version, if it exists, has other templates and defaults, and may run another release\n`,
    );
  const failure = failureNote(url, name, listed !== undefined);
  if (failure) env.err(failure);
  return found;
}

/** Returns the chart for `REPOSITORY/NAME`, a URL, or a name with `--repo`. */
export function remoteChart({ env, flags }: Invocation, reference: string): Chart {
  const range = flags.text('version');
  if (flags.text('repo')) return repositoryChart(env, flags.text('repo'), reference, range);
  const slash = reference.lastIndexOf('/');
  if (slash < 0)
    throw new Error(
      `non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`,
    );
  const [repository, last] = [reference.slice(0, slash), reference.slice(slash + 1)];
  if (repository.includes('://')) {
    const [name = '', version = range] = last.replace(/\.tgz$/, '').split(/:|-(?=\d+\.)/);
    return repositoryChart(env, repository, name, version);
  }
  const url = readRepositories(env).get(repository);
  if (url === undefined) throw new Error(`repo ${repository} not found`);
  return repositoryChart(env, url, last, range);
}

/** Returns the chart that an argument names. A file or folder of that name comes first. */
export function locateChart(c: Invocation, reference: string): Chart {
  const { env, flags } = c;
  const exists = (env.listFiles?.(reference) ?? env.readFile?.(reference)) !== undefined;
  const isLocal = !flags.text('repo') && (exists || /^[./]/.test(reference));
  return isLocal ? loadChart(env, reference) : remoteChart(c, reference);
}
