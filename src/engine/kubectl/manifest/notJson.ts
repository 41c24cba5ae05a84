import type { Document, Node } from 'yaml';
import { isAlias, isCollection, isMap, isScalar, isSeq, visit } from 'yaml';

/** Returns a node as Go's `%#v` prints its decoded value. */
function goSyntax(node: unknown): string {
  if (isSeq(node)) return `[]interface {}{${node.items.map(goSyntax).join(', ')}}`;
  if (isMap(node)) {
    const pairs = node.items.map((p) => `${goSyntax(p.key)}:${goSyntax(p.value)}`);
    return `map[interface {}]interface {}{${pairs.join(', ')}}`;
  }
  return isScalar(node) && node.value !== null ? JSON.stringify(node.value) : 'interface {}(nil)';
}

/** Returns whether the value of a key `<<` is a map or a list of maps. */
function isMergeable(value: unknown, tree: Document): boolean {
  const target = (node: unknown): unknown => (isAlias(node) ? node.resolve(tree) : node);
  const source = target(value);
  return isSeq(source) ? source.items.every((item) => isMap(target(item))) : isMap(source);
}

/**
 * Finds the first key or value that is valid YAML but has no JSON form, such as `{{ x }}` or `.inf`.
 * Models: sigs.k8s.io/yaml convertToJSONableObject
 */
export function notJson(tree: Document): { offset: number; message: string } | undefined {
  let found: ReturnType<typeof notJson>;
  const stop = (node: Node, message: string): symbol => {
    found = { offset: node.range?.[0] ?? 0, message };
    return visit.BREAK;
  };
  visit(tree, {
    Pair(_, { key, value }) {
      if (isCollection(key)) return stop(key, `yaml: invalid map key: ${goSyntax(key)}`);
      if (isScalar(key) && typeof key.value === 'symbol' && !isMergeable(value, tree))
        return stop(key, 'yaml: map merge requires map or sequence of maps as the value');
      if (!isScalar(key) || key.value !== null) return undefined;
      const pair = `key: <nil>, value: ${goSyntax(value)}`;
      return stop(key, `unsupported map key of type: %!s(<nil>), ${pair}`);
    },
    Scalar(_, node) {
      const { value } = node;
      if (typeof value !== 'number' || Number.isFinite(value)) return undefined;
      const shown = Number.isNaN(value) ? 'NaN' : `${value > 0 ? '+' : '-'}Inf`;
      return stop(node, `json: unsupported value: ${shown}`);
    },
  });
  return found;
}
