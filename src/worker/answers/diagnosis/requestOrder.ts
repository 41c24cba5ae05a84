/** Objects by key, each with the keys that a request meets after it. */
type Graph = ReadonlyMap<string, { readonly next: readonly string[] }>;

/**
 * Numbers objects so that each comes before those behind it, beginning at the entrances. A cycle
 * is cut where it returns.
 */
export function requestOrder(graph: Graph): ReadonlyMap<string, number> {
  const behind = new Set([...graph.values()].flatMap((node) => node.next));
  const keys = [...graph.keys()].sort();
  const roots = keys.filter((key) => !behind.has(key));
  const isEntrance = (key: string): number => Number(/^(?:Ingress|Gateway)\//.test(key));
  roots.sort((a, b) => isEntrance(b) - isEntrance(a));
  const seen = new Set<string>();
  const walk = (starts: readonly string[]): readonly string[] => {
    const left: string[] = [];
    const path = [{ key: '', rest: [...starts] }];
    for (let top = path.at(-1); top; top = path.at(-1)) {
      const key = top.rest.pop();
      if (key === undefined) left.push(path.pop()!.key);
      else if (!seen.has(key)) {
        seen.add(key);
        path.push({ key, rest: [...(graph.get(key)?.next ?? [])] });
      }
    }
    return left.reverse().slice(1);
  };
  return new Map([...walk(roots), ...walk(keys)].map((key, i) => [key, i]));
}
