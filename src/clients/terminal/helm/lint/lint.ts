import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import type { Command, Invocation } from '../../../kubectl/cli/Command.ts';
import { decodeFile } from '../../../../engine/kubectl/manifest/decodeFile.ts';
import type { Chart } from '../chart/Chart.ts';
import { loadChart } from '../chart/Chart.ts';
import { chartFiles, fullPath } from '../chart/chartFiles.ts';
import { checkSchemas, schemaMistakes } from '../chart/checkSchema.ts';
import { computedValues, fillValues } from '../chart/coalesce.ts';
import { missingDependencies, resolveDependencies } from '../chart/dependencies.ts';
import { checkArguments, switches } from '../flags.ts';
import { cleanPath } from '../functions/addresses.ts';
import { deepCopy } from '../functions/dicts.ts';
import { logTo } from '../messages.ts';
import { assumedCapabilities } from '../render/capabilities.ts';
import { render } from '../render/render.ts';
import { renderTarget } from '../render/renderRelease.ts';
import { givenValues, readMap, VALUE_FLAGS } from '../values.ts';
import type { Finding } from './Finding.ts';
import { findings } from './Finding.ts';
import { lintMetadata } from './lintMetadata.ts';
import { lintCrds, lintOutput } from './lintOutput.ts';

/** A chart's folder or archive, before it is parsed. */
interface Source {
  readonly read: (name: string) => string | undefined;
  readonly hasFolder: (name: string) => boolean;
}

function sourceOf({ env }: Invocation, path: string): Source {
  const packed =
    /\.t(?:ar\.)?gz$/.test(path) && env.readFile?.(path) ? chartFiles(env, path) : undefined;
  return {
    read(name) {
      const content = packed ? packed.get(name) : env.readFile?.(`${path}/${name}`);
      return content && decodeFile(name, content);
    },
    hasFolder: (name) =>
      packed
        ? [...packed.keys()].some((key) => key.startsWith(`${name}/`))
        : !!env.listFiles?.(`${path}/${name}`),
  };
}

function lintValues(c: Invocation, { read }: Source, given: Dict): readonly Finding[] {
  const [text, schema] = [read('values.yaml'), read('values.schema.json')];
  if (text === undefined) return findings('INFO', 'values.yaml', 'file does not exist');
  let defaults: Dict;
  try {
    defaults = readMap(text);
  } catch (error) {
    return findings('ERROR', 'values.yaml', `unable to parse YAML: ${(error as Error).message}`);
  }
  if (!schema || c.flags.bool('skip-schema-validation')) return [];
  const values = fillValues(deepCopy(given), defaults, { log: logTo(c.env.err) });
  return findings('ERROR', 'values.yaml', schemaMistakes(schema, values));
}

function lintTemplates(c: Invocation, loaded: Chart, given: Dict): readonly Finding[] {
  const capabilities = assumedCapabilities(c.flags);
  const target = renderTarget(
    c,
    { name: 'test-release', version: 0, action: 'lint' },
    capabilities,
  );
  const { log } = target;
  try {
    const chart = resolveDependencies(loaded, given, log);
    // Helm combines the values twice here, so a default that a null has removed comes back.
    const values = computedValues(chart, computedValues(chart, given, { log }), { log });
    if (!c.flags.bool('skip-schema-validation')) checkSchemas(chart, values);
    return lintOutput(
      chart,
      render(chart, values, target),
      parseInt(capabilities.kubeVersion.split('.')[1]!),
    );
  } catch (error) {
    const { message } = error as Error;
    return findings('ERROR', 'templates/', !message.startsWith('type mismatch on') && message);
  }
}

function lintDependencies(chart: Chart, folder: string): readonly Finding[] {
  const listed = chart.metadata.dependencies?.map(({ name }) => name) ?? [];
  const unlisted = chart.subcharts
    .map((sub) => sub.metadata.name)
    .filter((name) => !listed.includes(name))
    .join(',');
  const missing = missingDependencies(chart).join(',');
  return [
    ...findings(
      'ERROR',
      folder,
      unlisted && `chart metadata is missing these dependencies: ${unlisted}`,
    ),
    ...findings(
      'WARNING',
      folder,
      missing && `chart directory is missing these dependencies: ${missing}`,
    ),
  ];
}

function lintChart(c: Invocation, path: string, source: Source, given: Dict): readonly Finding[] {
  const first = [...lintMetadata(source.read('Chart.yaml')!), ...lintValues(c, source, given)];
  const templates = (judge: () => readonly Finding[]): readonly Finding[] =>
    source.hasFolder('templates')
      ? judge()
      : findings('WARNING', 'templates/', 'directory does not exist');
  let chart: Chart;
  try {
    chart = loadChart(c.env, path);
  } catch (error) {
    const { message } = error as Error;
    return [
      ...first,
      ...templates(() => findings('ERROR', 'templates/', message)),
      ...findings('ERROR', '', `unable to load chart\n\t${message}`),
      ...findings('ERROR', 'crds/', source.hasFolder('crds') && message),
    ];
  }
  return [
    ...first,
    ...templates(() => lintTemplates(c, chart, given)),
    ...lintDependencies(chart, fullPath(c.env, path)),
    ...(source.hasFolder('crds') ? lintCrds(chart) : []),
  ];
}

function subchartPaths(c: Invocation, path: string): readonly string[] {
  return (c.env.listFiles?.(`${path}/charts`) ?? []).flatMap((name) => {
    const own = cleanPath(`${path}/charts/${name}`);
    const isChart = name.endsWith('.tgz') || c.env.readFile?.(`${own}/Chart.yaml`) !== undefined;
    return isChart ? [own, ...subchartPaths(c, own)] : [];
  });
}

async function lint(c: Invocation): Promise<void> {
  const { flags, env } = c;
  checkArguments(c, 1, Infinity);
  const paths = [
    ...c.args,
    ...(flags.bool('with-subcharts') ? c.args.flatMap((path) => subchartPaths(c, path)) : []),
  ];
  const given = givenValues(c);
  let [text, failed] = ['', 0];
  for (const path of paths) {
    const source = sourceOf(c, path);
    if (source.read('Chart.yaml') === undefined) {
      failed++;
      text += `==> Linting ${path}\nError unable to check Chart.yaml file in chart: stat ${cleanPath(`${path}/Chart.yaml`)}: no such file or directory\n\n`;
      continue;
    }
    const all = lintChart(c, path, source, given).filter(
      (f) => f.severity !== 'INFO' || !flags.bool('quiet'),
    );
    if (
      all.some((f) => f.severity === 'ERROR' || (f.severity === 'WARNING' && flags.bool('strict')))
    )
      failed++;
    if (all.length > 0 || !flags.bool('quiet'))
      text += `==> Linting ${path}\n${all.map((f) => `[${f.severity}] ${f.path}: ${f.text}\n`).join('')}\n`;
  }
  env.out(text);
  const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`;
  if (failed > 0) throw new Error(summary);
  if (text !== '') env.out(`${summary}\n`);
}

/** `helm lint`. Models: helm pkg/chart/v2/lint */
export const LINT: Command = {
  flags: {
    ...VALUE_FLAGS,
    ...switches('quiet skip-schema-validation strict with-subcharts'),
    'kube-version': { type: 'string' },
  },
  run: lint,
};
