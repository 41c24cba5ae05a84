import { isMap } from '../../go/json/jsonValue.ts';

/** The parts of a simple path: `.spec.replicas`, `.status.conditions[0].type`. */
function partsOf(path: string): readonly string[] {
  return path.split(/[.[\]'"]+/).filter((p) => p !== '');
}

/** Returns the value at a simple JSON path, or undefined. */
export function valueAt(o: unknown, path: string): unknown {
  let at = o;
  for (const p of partsOf(path)) {
    if (Array.isArray(at)) at = at[Number(p)] as unknown;
    else if (isMap(at)) at = at[p];
    else return undefined;
  }
  return at;
}

/** Returns the object with another value at a path of fields. */
export function withValueAt<T>(o: T, path: string, value: unknown): T {
  const put = (at: unknown, [first = '', ...rest]: readonly string[]): unknown => {
    const from = isMap(at) ? at : {};
    return { ...from, [first]: rest.length === 0 ? value : put(from[first], rest) };
  };
  return put(o, partsOf(path)) as T;
}
