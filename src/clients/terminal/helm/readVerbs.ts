import { goPattern } from '../../../engine/go/regexp.ts';
import { goYaml } from '../../../engine/go/yaml/goYaml.ts';
import type { Command, Invocation } from '../../kubectl/cli/Command.ts';
import type { FlagTable } from '../../../engine/kubectl/cli/flags.ts';
import { chartTitle } from './chart/Chart.ts';
import { checkArguments, switches } from './flags.ts';
import { GO_TIME } from './functions/times.ts';
import type { Row } from './printRows.ts';
import { OUTPUT_FLAG, printOutput, printRows } from './printRows.ts';
import type { Release } from './Release.ts';
import { allValues, recordedTime, historyOf, readReleases } from './Release.ts';
import { joinManifests } from './render/manifests.ts';
import { resourcesText, statusText } from './statusText.ts';

const STATES = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling'];
const REVISION: FlagTable = { revision: { type: 'int' } };

const chartCells = ({ chart, info }: Release): Row => ({
  status: info.status,
  chart: chartTitle(chart),
  app_version: chart.metadata.appVersion ?? '',
});

function listed({ flags }: Invocation, all: readonly Release[]): readonly Release[] {
  const wanted = STATES.filter((state) => flags.bool(state));
  const newest = [...new Map(all.map((r) => [`${r.name} ${r.namespace}`, r])).values()];
  const key = (r: Release): string =>
    flags.bool('date') ? r.info.last_deployed : `${r.name} ${r.namespace}`;
  const sorted = (wanted.join() === 'superseded' ? all : newest)
    .filter((r) => wanted.length === 0 || wanted.some((state) => r.info.status.startsWith(state)))
    .filter((r) => goPattern(flags.text('filter')).test(r.name))
    .sort((a, b) => Number(key(a) > key(b)) - Number(key(a) < key(b)));
  if (flags.bool('reverse')) sorted.reverse();
  return sorted.slice(flags.int('offset')).slice(0, flags.int('max') || undefined);
}

/** Lists releases of every status, as Helm 4 does; Helm 3 needed `--all` for that. */
async function list(c: Invocation): Promise<void> {
  checkArguments(c, 0);
  const releases = listed(c, await readReleases(c));
  const names = releases.map((r) => r.name);
  if (c.flags.bool('short'))
    return printOutput(c, names, names.map((name) => `${name}\n`).join(''));
  const layout = c.flags.text('time-format') || GO_TIME;
  const rows = releases.map((r) => {
    const { name, namespace } = r;
    return {
      name,
      namespace,
      revision: String(r.version),
      updated: recordedTime(r.info.last_deployed, layout),
      ...chartCells(r),
    };
  });
  printRows(c, 'name namespace revision updated status chart app_version', rows);
}

async function history(c: Invocation): Promise<void> {
  checkArguments(c, 1);
  const rows = (await historyOf(c, c.args[0]!)).slice(-c.flags.int('max')).map((r) => ({
    revision: r.version,
    updated:
      c.flags.text('output') === 'table'
        ? recordedTime(r.info.last_deployed)
        : r.info.last_deployed,
    ...chartCells(r),
    description: r.info.description,
  }));
  printRows(c, 'revision updated status chart app_version description', rows);
}

async function revisionOf(c: Invocation): Promise<Release> {
  checkArguments(c, 1);
  const found = (await historyOf(c, c.args[0]!)).findLast((r) =>
    [0, r.version].includes(c.flags.int('revision')),
  );
  if (!found) throw new Error('release: not found');
  return found;
}

const showing = (text: (r: Release, c: Invocation) => string | Promise<string>): Command => ({
  flags: REVISION,
  run: async (c) => c.env.out(await text(await revisionOf(c), c)),
});

/** The verbs of helm that read releases. */
export const READ_VERBS: Readonly<Record<string, Command>> = {
  list: {
    flags: {
      ...OUTPUT_FLAG,
      ...switches(`${STATES.join(' ')} no-headers`),
      'all-namespaces': { type: 'bool', short: 'A' },
      date: { type: 'bool', short: 'd' },
      filter: { type: 'string', short: 'f' },
      max: { type: 'int', short: 'm', initial: '256' },
      offset: { type: 'int' },
      reverse: { type: 'bool', short: 'r' },
      short: { type: 'bool', short: 'q' },
      'time-format': { type: 'string' },
    },
    run: list,
  },
  history: { flags: { ...OUTPUT_FLAG, max: { type: 'int', initial: '256' } }, run: history },
  status: showing(async (r, c) => statusText(c, r, await resourcesText(c, r))),
  'get hooks': showing((r) => joinManifests(r.hooks ?? [])),
  'get manifest': showing((r) => `${r.manifest}\n`),
  'get notes': showing(({ info }) => (info.notes ? `NOTES:\n${info.notes}\n` : '')),
  'get values': {
    flags: { ...REVISION, ...OUTPUT_FLAG, all: { type: 'bool', short: 'a' } },
    async run(c) {
      const release = await revisionOf(c);
      const all = c.flags.bool('all');
      const given = Object.keys(release.config ?? {}).length > 0 ? release.config : null;
      const values = all ? allValues(release) : given;
      printOutput(c, values, `${all ? 'COMPUTED' : 'USER-SUPPLIED'} VALUES:\n${goYaml(values)}`);
    },
  },
};
