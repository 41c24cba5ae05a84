import { isMistyped } from '../../../../engine/api/helpers/isSlip.ts';
import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import { isDict, valueAt } from '../../../../engine/go/template/templateValues.ts';
import type { Chart } from '../chart/Chart.ts';
import { parseValues } from '../values.ts';
import { BUILT_IN_CHARTS, BUILT_IN_MARK, builtInFiles } from './builtInCharts.ts';

/** The values file of a published chart has hundreds. */
const NAMED_MAX = 30;

type Path = readonly string[];

/** A default that is an empty map, such as `resources`, accepts any keys. */
function unknownPaths(value: unknown, known: unknown, path: Path): readonly Path[] {
  if (!isDict(value)) return known === undefined && value !== null ? [path] : [];
  if (isDict(known) && Object.keys(known).length === 0) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    unknownPaths(inner, isDict(known) ? valueAt(known, key) : undefined, [...path, key]),
  );
}

/** Returns the value that an unknown one probably means, such as `replicaCount` for `replicas`. */
function intendedPath([key = '', ...rest]: Path, known: unknown): Path | undefined {
  if (!isDict(known)) return undefined;
  const counted = `${key.replace(/s$/, '')}Count`;
  const meant = Object.hasOwn(known, key)
    ? key
    : Object.keys(known).find((name) => isMistyped(key, name) || name === counted);
  if (meant === undefined) return undefined;
  const value = valueAt(known, meant);
  const below = rest.length > 0 || isDict(value) ? intendedPath(rest, value) : [];
  return below && [meant, ...below];
}

/** Returns a warning for each built-in chart of a release that is given values which it does not read. */
export function lackingValues(chart: Chart, values: Dict, prefix: Path = []): readonly string[] {
  const subcharts = chart.subcharts.map(({ metadata }) => metadata.name);
  const below = chart.subcharts.flatMap((subchart) => {
    const { name } = subchart.metadata;
    return lackingValues(subchart, valueAt(values, name) as Dict, [...prefix, name]);
  });
  const builtIn = BUILT_IN_CHARTS.find(
    ({ name }) => name === chart.metadata.annotations?.[BUILT_IN_MARK],
  );
  if (!builtIn) return below;
  // In a pulled copy, the user may have added both values and templates that read them.
  const original = builtInFiles(builtIn);
  const addedLines = [...chart.files]
    .filter(([path]) => path.startsWith('templates/'))
    .flatMap(([path, text]) =>
      text.split('\n').filter((line) => !original.get(path)?.includes(line)),
    );
  const added = addedLines.join('\n');
  const known = parseValues(original.get('values.yaml')!, 'values.yaml');
  const paths = unknownPaths(values, known, []).filter(
    ([first = '']) => !subcharts.includes(first) && !added.includes(`.${first}`),
  );
  const names = paths.map((path) => (path[0] === 'global' ? path : [...prefix, ...path]).join('.'));
  if (names.length === 0) return below;
  const meant = paths.map((path) => intendedPath(path, known)).find(Boolean);
  const hint = meant ? `. Did you mean ${[...prefix, ...meant].join('.')}?` : '';
  const more = names.length > NAMED_MAX ? ` and ${names.length - NAMED_MAX} more` : '';
  return [
    `Warning: not modelled: Kubarium's ${builtIn.name} chart lacks these values, so they have no effect: ${names.slice(0, NAMED_MAX).join(', ')}${more}${hint}`,
    ...below,
  ];
}
