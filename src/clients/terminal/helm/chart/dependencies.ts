// Which subcharts take part, under which names, and what they export.
// Models: helm pkg/chart/v2/util dependencies.go

import { plainText } from '../../../../engine/go/template/formatValues.ts';
import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import { isDict, valueAt } from '../../../../engine/go/template/templateValues.ts';
import { deepCopy } from '../functions/dicts.ts';
import { isInRange } from '../functions/semverCompare.ts';
import type { Log } from '../messages.ts';
import type { Chart } from './Chart.ts';
import { computedValues, fillValues } from './coalesce.ts';
import type { Dependency } from './metadata.ts';

const at = (values: Dict, path: string): unknown =>
  path.split('.').reduce<unknown>((v, key) => (isDict(v) ? valueAt(v, key) : undefined), values);

/** Returns the names of the dependencies that `charts/` lacks. */
export function missingDependencies({ metadata, subcharts }: Chart): readonly string[] {
  const names = (metadata.dependencies ?? []).map(({ name = '' }) => name);
  return names.filter((name) => !subcharts.some((sub) => sub.metadata.name === name));
}

/** The first condition that names a bool decides. Without one, any true tag or no false one enables. */
function isEnabled(
  { name = '', condition = '', tags = [] }: Dependency,
  values: Dict,
  prefix: string,
  log: Log,
): boolean {
  const given = values['tags'];
  const marks = tags.map((tag) => {
    const mark = isDict(given) ? valueAt(given, tag) : undefined;
    if (mark !== undefined && typeof mark !== 'boolean')
      log('WARN', 'returned non-bool value', { tag, chart: name });
    return mark;
  });
  for (const path of condition.trim().split(',').filter(Boolean)) {
    const v = at(values, prefix + path);
    if (typeof v === 'boolean') return v;
    if (v !== undefined && !isDict(v))
      log('WARN', 'returned non-bool value', { path, chart: name });
  }
  return marks.includes(true) || !marks.includes(false);
}

function withEnabled(chart: Chart, given: Dict, prefix: string, log: Log): Chart {
  const listed = chart.metadata.dependencies;
  if (!listed) return chart;
  const fits = ({ metadata }: Chart, { name, version = '' }: Dependency): boolean =>
    metadata.name === name && isInRange(version, metadata.version);
  const subcharts = [
    ...chart.subcharts.filter((sub) => !listed.some((d) => fits(sub, d))),
    ...listed.flatMap((d) => {
      const sub = chart.subcharts.find((s) => fits(s, d));
      return sub
        ? { ...sub, metadata: { ...sub.metadata, name: d.alias || sub.metadata.name } }
        : [];
    }),
  ];
  const values = computedValues({ ...chart, subcharts }, given, { log });
  const named = listed.map((d) => ({ ...d, name: d.alias || (d.name ?? ''), enabled: true }));
  const off = named.filter((d) => !isEnabled(d, values, prefix, log)).map((d) => d.name);
  const dependencies = named.filter((d) => !off.includes(d.name));
  return {
    ...chart,
    metadata: {
      ...chart.metadata,
      dependencies: dependencies.length > 0 ? dependencies : undefined,
    },
    subcharts: subcharts
      .filter((sub) => !off.includes(sub.metadata.name))
      .map((sub) => withEnabled(sub, values, `${prefix}${sub.metadata.name}.`, log)),
  };
}

/** Returns the paths of an entry of `import-values`. */
function importOf(entry: unknown): { child: string; parent: string } {
  if (!isDict(entry)) return { child: `exports.${plainText(entry)}`, parent: '.' };
  return { child: plainText(entry['child']), parent: plainText(entry['parent']) };
}

/** Imported values fill what the parent's own defaults leave open. */
function withImports(given: Chart, log: Log): Chart {
  const chart = { ...given, subcharts: given.subcharts.map((sub) => withImports(sub, log)) };
  if (!chart.metadata.dependencies) return chart;
  const how = { log, keepsNull: true };
  const values = computedValues(chart, {}, how);
  const imported: Dict = {};
  const dependencies = chart.metadata.dependencies.map((d) => {
    const imports = (d['import-values'] ?? []).map(importOf);
    for (const { child, parent } of imports) {
      const table = at(values, `${d.name}.${child}`);
      const keys = parent === '.' ? [] : parent.split('.');
      if (isDict(table))
        fillValues(
          imported,
          keys.reduceRight((v, key) => ({ [key]: v }), table),
          how,
        );
      else
        log('WARN', 'ImportValues missing table from chart', { chart: d.name ?? '', table: child });
    }
    return { ...d, 'import-values': imports };
  });
  const metadata = { ...chart.metadata, dependencies };
  return { ...chart, metadata, values: fillValues(deepCopy(values), imported, how) };
}

/** Returns a chart with the subcharts that the values enable, and with what it imports from them. */
export function resolveDependencies(chart: Chart, given: Dict, log: Log): Chart {
  return withImports(withEnabled(chart, given, '', log), log);
}
