import { baseName } from '../../../engine/shell/paths.ts';
import { goYaml } from '../../../engine/go/yaml/goYaml.ts';
import type { Command, Invocation } from '../../kubectl/cli/Command.ts';
import { starterFiles } from './builtin/builtInCharts.ts';
import type { Chart } from './chart/Chart.ts';
import { chartFileText, crdsOf, loadChart } from './chart/Chart.ts';
import type { ChartFiles } from './chart/chartFiles.ts';
import { fullPath } from './chart/chartFiles.ts';
import { missingDependencies } from './chart/dependencies.ts';
import { writtenMetadata } from './chart/metadata.ts';
import { saveArchive } from './chart/saveArchive.ts';
import { checkArguments, REPOSITORY_FLAGS } from './flags.ts';
import { cleanPath } from './functions/addresses.ts';
import { parseVersion } from './functions/semverCompare.ts';
import { updateDependencies } from './repository/dependencyVerbs.ts';
import { locateChart, remoteChart } from './repository/locateChart.ts';

function writeFolder({ env }: Invocation, folder: string, files: ChartFiles): void {
  for (const [path, text] of files) env.writeFile?.(`${folder}/${path}`, text);
}

async function create(c: Invocation): Promise<void> {
  checkArguments(c, 1);
  const directory = c.args[0]!;
  if (c.env.listFiles?.(directory)?.length) throw new Error(`${directory} exists and is not empty`);
  c.env.out(`Creating ${directory}\n`);
  writeFolder(c, directory, starterFiles(baseName(directory)));
  c.env.files?.makeDirectories(`${directory}/charts`);
}

function pull(c: Invocation, chart: Chart): void {
  const { env, flags } = c;
  const [destination, below] = [flags.text('destination'), flags.text('untardir')];
  if (!flags.bool('untar')) return void saveArchive(env, chart, destination);
  const parent = below.startsWith('/') ? below : `${destination}/${below}`;
  const folder = cleanPath(`${parent}/${chart.metadata.name}`);
  if (env.files?.find(folder))
    throw new Error(`failed to untar: a file or directory with the name ${folder} already exists`);
  writeFolder(c, folder, chart.files);
}

function pack({ env, flags }: Invocation, given: Chart): void {
  const missing = missingDependencies(given).join(', ');
  if (missing) throw new Error(`found in Chart.yaml, but missing in charts/ directory: ${missing}`);
  const version = flags.text('version') || given.metadata.version;
  parseVersion(version);
  const appVersion = flags.text('app-version') || (given.metadata.appVersion ?? '');
  const chart = { ...given, metadata: { ...given.metadata, version, appVersion } };
  const folder = flags.text('destination');
  const path = saveArchive(env, chart, folder);
  const shown = folder === '.' ? fullPath(env, path) : path;
  env.out(`Successfully packaged chart and saved it to: ${shown}\n`);
}

/** The parts of a chart that `show` prints. */
const PARTS: Readonly<Record<string, (chart: Chart) => string | undefined>> = {
  chart: ({ metadata }) => goYaml(writtenMetadata(metadata)),
  values: ({ files }) => chartFileText(files, 'values.yaml'),
  readme: ({ files }) =>
    chartFileText(
      files,
      [...files.keys()].find((path) => /^readme(?:\.md|\.txt)?$/i.test(path)) ?? '',
    ),
  crds: (chart) =>
    crdsOf(chart)
      .map(([, text]) => (text.startsWith('---') ? text : `---\n${text}`))
      .join('\n') || undefined,
};

const showing = (...parts: readonly string[]): Command => ({
  flags: REPOSITORY_FLAGS,
  async run(c) {
    checkArguments(c, 1);
    const chart = locateChart(c, c.args[0]!);
    for (const [i, part] of parts.entries()) {
      const text = PARTS[part]!(chart);
      if (text !== undefined) c.env.out(`${i > 0 && part !== 'crds' ? '---\n' : ''}${text}\n`);
    }
  },
});

/** The verbs of helm that need only a chart's files, and do not render them. */
export const CHART_VERBS: Readonly<Record<string, Command>> = {
  create: { flags: {}, run: create },
  package: {
    flags: {
      'app-version': { type: 'string' },
      'dependency-update': { type: 'bool', short: 'u' },
      destination: { type: 'string', short: 'd', initial: '.' },
      version: { type: 'string' },
    },
    async run(c) {
      if (c.args.length === 0) throw new Error('need at least one argument, the path to the chart');
      for (const path of c.args) {
        if (c.flags.bool('dependency-update')) updateDependencies(c, path);
        pack(c, loadChart(c.env, path));
      }
    },
  },
  pull: {
    flags: {
      ...REPOSITORY_FLAGS,
      destination: { type: 'string', short: 'd', initial: '.' },
      untar: { type: 'bool' },
      untardir: { type: 'string', initial: '.' },
    },
    async run(c) {
      checkArguments(c, 1, Infinity);
      for (const reference of c.args) pull(c, remoteChart(c, reference));
    },
  },
  'show all': showing(...Object.keys(PARTS)),
  ...Object.fromEntries(Object.keys(PARTS).map((part) => [`show ${part}`, showing(part)])),
};
