import { baseName } from '../../engine/shell/paths.ts';
import { toGzip } from '../../engine/shell/tools/files/gzip.ts';
import { writeArchive } from '../../engine/shell/tools/files/tarFormat.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';
import type { Command, Invocation } from '../../kubectl/cli/Command.ts';
import type { Chart } from './chart/Chart.ts';
import { chartTitle, loadChart, chartFileText } from './chart/Chart.ts';
import { fullPath } from './chart/chartFiles.ts';
import { missingDependencies } from './chart/dependencies.ts';
import { writtenMetadata } from './chart/metadata.ts';
import { checkArguments } from './flags.ts';
import { cleanPath } from './functions/addresses.ts';
import { parseVersion } from './functions/semverCompare.ts';
import STARTER from './starter.txt?raw';

async function create(c: Invocation): Promise<void> {
  checkArguments(c, 1);
  const directory = c.args[0]!;
  if (c.env.listFiles?.(directory)?.length) throw new Error(`${directory} exists and is not empty`);
  c.env.out(`Creating ${directory}\n`);
  for (const file of STARTER.split('CHART').join(baseName(directory)).split(/^== /m).slice(1)) {
    const [path, text = ''] = file.split(/\n(.*)/s);
    c.env.writeFile?.(`${directory}/${path}`, text);
  }
}

/** Chart.yaml is written anew, and packed subcharts become folders. */
function packedFiles({
  metadata,
  files,
  subcharts,
}: Chart): readonly (readonly [string, string])[] {
  const all = [
    ['Chart.yaml', goYaml(writtenMetadata(metadata))] as const,
    ...[...files].filter(([path]) => path !== 'Chart.yaml' && !path.startsWith('charts/')),
    ...subcharts.flatMap(packedFiles).map(([path, text]) => [`charts/${path}`, text] as const),
  ];
  return all.map(([path, text]) => [`${metadata.name}/${path}`, text]);
}

function pack({ env, flags }: Invocation, given: Chart): void {
  const missing = missingDependencies(given).join(', ');
  if (missing) throw new Error(`found in Chart.yaml, but missing in charts/ directory: ${missing}`);
  const version = flags.text('version') || given.metadata.version;
  parseVersion(version);
  const appVersion = flags.text('app-version') || (given.metadata.appVersion ?? '');
  const chart = { ...given, metadata: { ...given.metadata, version, appVersion } };
  const node = {
    kind: 'file',
    mode: 0o644,
    uid: 0,
    gid: 0,
    modifiedAt: env.transport.now(),
  } as const;
  const members = packedFiles(chart).map(([path, text]) => ({ path, node: { ...node, text } }));
  const folder = flags.text('destination');
  const path = cleanPath(`${folder}/${chartTitle(chart)}.tgz`);
  env.writeFile?.(path, toGzip(writeArchive(members)));
  const shown = folder === '.' ? fullPath(env, path) : path;
  env.out(`Successfully packaged chart and saved it to: ${shown}\n`);
}

const showing = (text: (chart: Chart) => string | undefined): Command => ({
  flags: { version: { type: 'string' } },
  async run(c) {
    checkArguments(c, 1);
    const found = text(loadChart(c.env, c.args[0]!));
    if (found !== undefined) c.env.out(`${found}\n`);
  },
});

/** The verbs of helm that need only a chart's files, and do not render them. */
export const CHART_VERBS: Readonly<Record<string, Command>> = {
  create: { flags: {}, run: create },
  package: {
    flags: {
      'app-version': { type: 'string' },
      destination: { type: 'string', short: 'd', initial: '.' },
      version: { type: 'string' },
    },
    async run(c) {
      if (c.args.length === 0) throw new Error('need at least one argument, the path to the chart');
      for (const path of c.args) pack(c, loadChart(c.env, path));
    },
  },
  'show chart': showing(({ metadata }) => goYaml(writtenMetadata(metadata))),
  'show values': showing(({ files }) => chartFileText(files, 'values.yaml')),
  'show readme': showing(({ files }) =>
    chartFileText(
      files,
      [...files.keys()].find((path) => /^readme(?:\.md|\.txt)?$/i.test(path)) ?? '',
    ),
  ),
};
