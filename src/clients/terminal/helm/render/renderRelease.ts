import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import type { Invocation } from '../../../kubectl/cli/Command.ts';
import { lackingValues } from '../builtin/lackingValues.ts';
import type { Chart } from '../chart/Chart.ts';
import { loadChart } from '../chart/Chart.ts';
import { checkSchemas } from '../chart/checkSchema.ts';
import { computedValues } from '../chart/coalesce.ts';
import { missingDependencies, resolveDependencies } from '../chart/dependencies.ts';
import { isInRange } from '../functions/semverCompare.ts';
import { logTo, prefixing } from '../messages.ts';
import { updateDependencies } from '../repository/dependencyVerbs.ts';
import { locateChart } from '../repository/locateChart.ts';
import type { Capabilities } from './capabilities.ts';
import { assumedCapabilities, clusterCapabilities, plainVersion } from './capabilities.ts';
import { withLookups } from './lookups.ts';
import type { Manifest } from './manifests.ts';
import { sortManifests } from './manifests.ts';
import type { Target } from './render.ts';
import { render } from './render.ts';

/** The revision that is wanted. */
export interface Wanted extends Pick<Target, 'name' | 'version' | 'action'> {
  /** The values that the user gave. */
  readonly config: Dict;
  /** Whether the chart may see the cluster, by `.Capabilities` and `lookup`. */
  readonly seesCluster: boolean;
}

/** What a chart gives for a revision. */
export interface Rendered {
  /** The chart with the subcharts that take part. */
  readonly chart: Chart;
  readonly objects: readonly Manifest[];
  readonly hooks: readonly Manifest[];
  readonly notes: string;
}

/** An error from the templates or their output, as opposed to one from the chart or the values. */
export class RenderError extends Error {
  /** What the templates gave, if they ran. */
  readonly outputs: ReadonlyMap<string, string>;

  constructor(cause: unknown, outputs: ReadonlyMap<string, string>) {
    super((cause as Error).message, { cause });
    this.outputs = outputs;
  }
}

/** Reads a chart that is to be installed. */
export function installableChart(c: Invocation, path: string): Chart {
  const { env, flags } = c;
  const chart = locateChart(c, path);
  if (chart.metadata.type === 'library') throw new Error('library charts are not installable');
  if (chart.metadata.deprecated) logTo(env.err)('WARN', 'this chart is deprecated');
  const missing = missingDependencies(chart).join(', ');
  if (missing === '') return chart;
  if (flags.bool('dependency-update')) {
    updateDependencies(c, path);
    return loadChart(env, path);
  }
  throw new Error(
    `an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing}`,
  );
}

/** Returns what templates get from a command's surroundings. */
export function renderTarget(
  { env, namespace }: Invocation,
  wanted: Pick<Target, 'name' | 'version' | 'action'>,
  capabilities: Capabilities,
): Target {
  const warned = new Set<string>();
  const warn = (text: string): void => {
    if (!warned.has(text)) env.err(`${text}\n`);
    warned.add(text);
  };
  return {
    ...wanted,
    namespace,
    capabilities,
    warn,
    log: logTo(env.err),
    now: env.transport.now(),
    random: env.random!,
  };
}

function notesOf(
  { flags }: Invocation,
  { metadata }: Chart,
  outputs: ReadonlyMap<string, string>,
): string {
  const isShown = (path: string): boolean =>
    flags.bool('render-subchart-notes')
      ? path.endsWith('NOTES.txt')
      : path === `${metadata.name}/templates/NOTES.txt`;
  return [...outputs].flatMap(([path, text]) => (isShown(path) ? text : [])).join('\n');
}

/** Checks the values, renders the templates and sorts their documents. Models: helm pkg/action */
export async function renderRelease(
  c: Invocation,
  given: Chart,
  wanted: Wanted,
): Promise<Rendered> {
  // An upgrade asks for the capabilities in a dry run too.
  const upgrades = c.verb === 'upgrade' && wanted.action === 'upgrade';
  const capabilities =
    wanted.seesCluster || upgrades ? await clusterCapabilities(c) : assumedCapabilities(c.flags);
  const target = renderTarget(c, wanted, capabilities);
  const { log } = target;
  const prefix = upgrades ? '' : 'chart dependencies processing failed: ';
  const chart = prefixing(prefix, () => resolveDependencies(given, wanted.config, log));
  const values = computedValues(chart, wanted.config, { log });
  for (const warning of lackingValues(chart, values)) target.warn(warning);
  if (!c.flags.bool('skip-schema-validation')) checkSchemas(chart, values);
  let outputs: ReadonlyMap<string, string> = new Map();
  try {
    const { kubeVersion } = chart.metadata;
    if (kubeVersion && !isInRange(kubeVersion, plainVersion(capabilities)))
      throw new Error(
        `chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${capabilities.kubeVersion}`,
      );
    // Templates can change values, so each run gets its own.
    const fresh = (): Dict => computedValues(chart, wanted.config, { log: () => {} });
    outputs = wanted.seesCluster
      ? await withLookups(c.client, (lookup) => render(chart, fresh(), { ...target, lookup }))
      : render(chart, values, target);
    const all = sortManifests(outputs, log);
    const hooks = all.filter((m) => m.events.length > 0);
    return {
      chart,
      objects: all.filter((m) => m.events.length === 0),
      hooks,
      notes: notesOf(c, chart, outputs),
    };
  } catch (error) {
    throw new RenderError(error, outputs);
  }
}
