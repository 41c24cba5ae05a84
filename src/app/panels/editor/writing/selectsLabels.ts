import { selects } from '../../../../engine/api/helpers/labelSelector.ts';
import { pick, scalarAt, type YamlEntry } from './scanYaml.ts';

const pairsIn = (maps: readonly YamlEntry[]) =>
  Object.fromEntries(
    maps.flatMap(({ children }) => children).map(({ key, value }) => [key, value]),
  );

/** Returns whether a written selector, which may be a plain map, matches the labels in some maps. */
export function selectsLabels(
  selector: YamlEntry | undefined,
  labels: readonly YamlEntry[],
): boolean {
  const own = selector ? [selector] : [];
  const isPlain = pick(own, 'matchLabels', 'matchExpressions').length === 0;
  const matchLabels = pairsIn(isPlain ? own : pick(own, 'matchLabels'));
  const matchExpressions = pick(own, 'matchExpressions')
    .filter(({ children }) => children.length > 0)
    .map((item) => ({
      key: scalarAt(item, 'key'),
      operator: scalarAt(item, 'operator'),
      values: pick([item], 'values').map(({ value }) => value),
    }));
  return selects({ matchLabels, matchExpressions }, pairsIn(labels));
}
