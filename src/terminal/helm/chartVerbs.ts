import { baseName } from '../../engine/shell/paths.ts';
import { toGzip } from '../../engine/shell/tools/files/gzip.ts';
import { writeArchive } from '../../engine/shell/tools/files/tarFormat.ts';
import type { Command, Invocation } from '../../kubectl/cli/Command.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';
import { textAt } from '../../kubectl/print/read.ts';
import type { Chart } from './Chart.ts';
import { chartTitle, loadChart } from './Chart.ts';
import type { Rendered } from './render.ts';
import { render } from './render.ts';
import STARTER from './starter.txt?raw';
import { givenValues, VALUE_FLAGS } from './values.ts';

function lastArgument({ args, verb }: Invocation): string {
  if (args.length === 0) throw new Error(`"helm ${verb}" requires at least 1 argument`);
  return args.at(-1)!;
}

function rendered(c: Invocation, path: string, name = 'release-name'): readonly Rendered[] {
  const target = { name, namespace: c.namespace, version: 1, config: givenValues(c) };
  return render(loadChart(c.env, path), target).documents;
}

async function create(c: Invocation): Promise<void> {
  const directory = lastArgument(c);
  if (c.env.listFiles?.(directory)?.length) throw new Error(`${directory} exists and is not empty`);
  c.env.out(`Creating ${directory}\n`);
  for (const file of STARTER.split('CHART').join(baseName(directory)).split(/^== /m).slice(1)) {
    const [path, text = ''] = file.split(/\n(.*)/s);
    c.env.writeFile?.(`${directory}/${path}`, text);
  }
}

async function template(c: Invocation): Promise<void> {
  const all = rendered(c, lastArgument(c), c.args.at(-2));
  const only = c.flags.list('show-only');
  const missing = only.find((path) => !all.some((d) => d.path === path));
  if (missing) throw new Error(`could not find template ${missing} in chart`);
  for (const { path, text } of all) if (only.length === 0 || only.includes(path)) c.env.out(text);
}

/** Reduced: checks that the chart loads and renders to YAML. */
async function lint(c: Invocation): Promise<void> {
  const paths = c.args.length > 0 ? c.args : ['.'];
  let failed = 0;
  for (const path of paths) {
    c.env.out(`==> Linting ${path}\n`);
    try {
      rendered(c, path);
    } catch (error) {
      failed++;
      c.env.out(`[ERROR] ${(error as Error).message}\n`);
    }
    c.env.out('\n');
  }
  const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`;
  if (failed > 0) throw new Error(summary);
  c.env.out(`${summary}\n`);
}

async function pack(c: Invocation): Promise<void> {
  const chart = loadChart(c.env, lastArgument(c));
  const node = {
    kind: 'file',
    mode: 0o644,
    uid: 0,
    gid: 0,
    modifiedAt: c.client.transport.now(),
  } as const;
  const members = [...chart.files].map(([path, text]) => ({
    path: `${textAt(chart.metadata, 'name')}/${path}`,
    node: { ...node, text },
  }));
  const path = `${c.flags.text('destination')}/${chartTitle(chart)}.tgz`;
  c.env.writeFile?.(path, toGzip(writeArchive(members)));
  c.env.out(`Successfully packaged chart and saved it to: ${path}\n`);
}

const showing = (text: (chart: Chart) => string | undefined): Command => ({
  flags: {},
  run: async (c) => c.env.out(`${text(loadChart(c.env, lastArgument(c))) ?? ''}\n`),
});

/** The verbs of helm that need only a chart's files. */
export const CHART_VERBS: Readonly<Record<string, Command>> = {
  create: { flags: {}, run: create },
  template: {
    flags: { ...VALUE_FLAGS, 'show-only': { type: 'array', short: 's' } },
    run: template,
  },
  lint: { flags: VALUE_FLAGS, run: lint },
  package: { flags: { destination: { type: 'string', short: 'd', initial: '.' } }, run: pack },
  'show chart': showing((chart) => goYaml(chart.metadata)),
  'show values': showing((chart) => chart.files.get('values.yaml')),
  'show readme': showing((chart) => chart.files.get('README.md')),
};
