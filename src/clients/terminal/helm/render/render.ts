import { baseName } from '../../../../engine/shell/paths.ts';
import { goQuote } from '../../../../engine/go/goQuote.ts';
import { GoTemplate } from '../../../../engine/go/template/GoTemplate.ts';
import { TemplateSet } from '../../../../engine/go/template/TemplateSet.ts';
import type { Dict, Functions } from '../../../../engine/go/template/templateValues.ts';
import { Int, isNil, takes } from '../../../../engine/go/template/templateValues.ts';
import type { Chart } from '../chart/Chart.ts';
import { chartFileText } from '../chart/Chart.ts';
import { ambientFunctions, PURE_FUNCTIONS } from '../functions/chartFunctions.ts';
import type { Surroundings } from '../functions/secrets.ts';
import { asValues } from '../functions/valuesType.ts';
import type { Log } from '../messages.ts';
import { prefixed } from '../messages.ts';
import type { Capabilities } from './capabilities.ts';
import { capabilitiesObject } from './capabilities.ts';
import { chartObject, filesObject } from './chartObjects.ts';
import { ChartFailure, inHelmWords, NoTemplate } from './templateErrors.ts';

/** The release and the cluster for which a chart is rendered. */
export interface Target extends Surroundings {
  readonly name: string;
  readonly namespace: string;
  readonly version: number;
  readonly action: 'install' | 'upgrade' | 'lint';
  readonly capabilities: Capabilities;
  readonly log: Log;
  /** Returns an object or a list of the cluster. Without it, `lookup` finds nothing. */
  readonly lookup?: (apiVersion: string, kind: string, namespace: string, name: string) => Dict;
}

/** A template with the objects of its chart. */
interface Source {
  /** Begins with the name of the top chart. */
  readonly path: string;
  readonly text: string;
  readonly objects: Dict;
  readonly basePath: string;
}

const withoutNoValue = (text: string): string => text.replaceAll('<no value>', '');

function wrapped(prefix: string, error: unknown): unknown {
  return (error as Error).message.startsWith('not modelled: ') ? error : prefixed(prefix, error);
}

function templateSet(target: Target): TemplateSet {
  const refuse = (message: string, logged: () => void): string => {
    if (target.action !== 'lint') throw new ChartFailure(message);
    logged();
    return '';
  };
  const tpl = (source: string, data: unknown): string => {
    let doing = 'cannot parse template';
    try {
      const template = new GoTemplate(source, 'gotpl', set);
      doing = 'error during tpl function execution for';
      return withoutNoValue(template.execute(data, 'zero'));
    } catch (error) {
      throw wrapped(`${doing} ${goQuote(source)}: `, error);
    }
  };
  const own: Functions = {
    include: takes('string any', (name: string, data: unknown) => {
      const execute = set.find(name);
      if (execute) return execute(data, 'zero');
      throw new NoTemplate(
        `template: no template ${goQuote(name)} associated with template "gotpl"`,
      );
    }),
    tpl: takes('string any', (source: string, data: unknown) =>
      set.scoped(() => tpl(source, data)),
    ),
    required: takes('string any', (message: string, v: unknown) =>
      isNil(v) || v === ''
        ? refuse(message, () =>
            target.log('WARN', `missing required value${isNil(v) ? '' : 's'}`, { message }),
          )
        : v,
    ),
    fail: takes('string', (message: string) =>
      refuse(message, () => target.log('INFO', 'funcMap fail', { message })),
    ),
    lookup: takes('string string string string', target.lookup ?? (() => ({}))),
  };
  const set: TemplateSet = new TemplateSet(PURE_FUNCTIONS, ambientFunctions(target), own);
  return set;
}

/** Returns the templates of a chart and its subcharts. A library chart has only partials. */
function sourcesOf(root: Chart, rootValues: Dict, target: Target): readonly Source[] {
  const Capabilities = capabilitiesObject(target.capabilities);
  const Release = {
    Name: target.name,
    Namespace: target.namespace,
    Revision: new Int(target.version),
    IsInstall: target.action === 'install',
    IsUpgrade: target.action === 'upgrade',
    Service: 'Helm',
  };
  const sources: Source[] = [];
  const add = (chart: Chart, values: Dict, folder: string): Dict => {
    const subcharts = chart.subcharts.map((sub) => {
      const { name } = sub.metadata;
      return [name, add(sub, values[name] as Dict, `${folder}/charts/${name}`)] as const;
    });
    const objects = {
      Chart: chartObject(chart, chart === root),
      Files: filesObject(chart),
      Release,
      Capabilities,
      Values: asValues(values),
      Subcharts: Object.fromEntries(subcharts),
    };
    for (const path of chart.files.keys()) {
      const isUsed = chart.metadata.type !== 'library' || baseName(path).startsWith('_');
      if (!path.startsWith('templates/') || !isUsed) continue;
      const text = chartFileText(chart.files, path)!;
      sources.push({ path: `${folder}/${path}`, text, objects, basePath: `${folder}/templates` });
    }
    return objects;
  };
  add(root, rootValues, root.metadata.name);
  return sources;
}

/**
 * Returns the output of each template by its path. Deeper files come first, and those of a folder
 * in reverse order. So a parent's definition replaces that of its subchart.
 * Models: helm pkg/engine engine.go
 */
export function render(chart: Chart, values: Dict, target: Target): ReadonlyMap<string, string> {
  const depth = ({ path }: Source): number => path.split('/').length;
  const sources = sourcesOf(chart, values, target).toSorted(
    (a, b) => depth(b) - depth(a) || (a.path < b.path ? 1 : -1),
  );
  const set = templateSet(target);
  const outputs = new Map<string, string>();
  try {
    const templates = sources.map(({ text, path }) => new GoTemplate(text, path, set));
    for (const [i, { path, objects, basePath }] of sources.entries()) {
      if (baseName(path).startsWith('_')) continue;
      objects['Template'] = asValues({ Name: path, BasePath: basePath });
      outputs.set(path, withoutNoValue(templates[i]!.execute(asValues(objects), 'zero')));
    }
  } catch (error) {
    throw inHelmWords(error);
  }
  return outputs;
}
