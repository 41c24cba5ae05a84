import type { Command, Invocation } from '../../kubectl/cli/Command.ts';
import type { FlagTable } from '../../kubectl/cli/flags.ts';
import { goYaml } from '../../go/yaml/goYaml.ts';
import { textAt } from '../../kubectl/print/read.ts';
import { chartTitle } from './Chart.ts';
import type { Release } from './Release.ts';
import { deployedAt, historyOf, readReleases, statusText } from './Release.ts';
import { mergeValues } from './values.ts';

const STATES = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled'];
const REVISION: FlagTable = { revision: { type: 'int' } };
const ALL: FlagTable = { all: { type: 'bool', short: 'a' } };
const OUTPUT: FlagTable = { output: { type: 'string', short: 'o', initial: 'table' } };

function print({ flags, env }: Invocation, value: unknown, table: string): void {
  const formats = new Map([
    ['json', `${JSON.stringify(value)}\n`],
    ['yaml', goYaml(value)],
    ['table', table],
  ]);
  const text = formats.get(flags.text('output'));
  if (text === undefined) throw new Error('invalid format type');
  env.out(text);
}

function printReleases(
  c: Invocation,
  releases: readonly Release[],
  columns: string,
  timeFormat?: string,
): void {
  const keys = columns.split(' ');
  const records = releases.map((r) => {
    const app_version = textAt(r.chart.metadata, 'appVersion');
    const all = {
      ...r,
      ...r.info,
      revision: r.version,
      updated: deployedAt(r, timeFormat),
      chart: chartTitle(r.chart),
      app_version,
    };
    return Object.fromEntries(keys.map((key) => [key, textAt(all, key)]));
  });
  const rows = [
    keys.map((key) => key.toUpperCase().replace('_', ' ')),
    ...records.map((r) => Object.values(r)),
  ];
  const widths = keys.map((_, i) => Math.max(...rows.map((row) => row[i]!.length)));
  print(
    c,
    records,
    rows
      .map(
        (row) =>
          `${row
            .map((cell, i) => cell.padEnd(widths[i]!))
            .join('\t')
            .trimEnd()}\n`,
      )
      .join(''),
  );
}

/** Lists releases of every status, as Helm 4 does; Helm 3 needed `--all` for that. */
async function list(c: Invocation): Promise<void> {
  const newest = new Map((await readReleases(c)).map((r) => [`${r.name} ${r.namespace}`, r]));
  const wanted = STATES.filter((state) => c.flags.bool(state));
  const releases = [...newest.keys()]
    .sort()
    .map((key) => newest.get(key)!)
    .filter((r) => wanted.length === 0 || wanted.some((state) => r.info.status.startsWith(state)));
  if (c.flags.bool('short')) c.env.out(releases.map((r) => `${r.name}\n`).join(''));
  else
    printReleases(
      c,
      releases,
      'name namespace revision updated status chart app_version',
      '%F %T +0000 UTC',
    );
}

async function revisionOf(c: Invocation): Promise<Release> {
  const found = (await historyOf(c)).findLast((r) =>
    [0, r.version].includes(c.flags.int('revision')),
  );
  if (!found) throw new Error('release: not found');
  return found;
}

const showing = (text: (r: Release) => string): Command => ({
  flags: REVISION,
  run: async (c) => c.env.out(text(await revisionOf(c))),
});

/** The verbs of helm that read releases. */
export const READ_VERBS: Readonly<Record<string, Command>> = {
  list: {
    flags: {
      ...ALL,
      ...OUTPUT,
      ...Object.fromEntries(STATES.map((state) => [state, { type: 'bool' }])),
      'all-namespaces': { type: 'bool', short: 'A' },
      short: { type: 'bool', short: 'q' },
    },
    run: list,
  },
  history: {
    flags: OUTPUT,
    run: async (c) =>
      printReleases(c, await historyOf(c), 'revision updated status chart app_version description'),
  },
  status: showing(statusText),
  'get manifest': showing((r) => `${r.manifest}\n`),
  'get notes': showing((r) => `NOTES:\n${r.info.notes ?? ''}\n`),
  'get values': {
    flags: { ...REVISION, ...ALL, ...OUTPUT },
    async run(c) {
      const { chart, config = {} } = await revisionOf(c);
      const all = c.flags.bool('all');
      const values = all
        ? mergeValues(chart.values, config, true)
        : Object.keys(config).length > 0
          ? config
          : null;
      print(c, values, `${all ? 'COMPUTED' : 'USER-SUPPLIED'} VALUES:\n${goYaml(values)}`);
    },
  },
};
