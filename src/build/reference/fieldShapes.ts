import type { Field, Struct } from '../../engine/api/fields/Field.ts';
import { apiVersionOf, type Kind } from '../../engine/api/Kind.ts';

type Shape = Record<string, number>;

const UNKNOWN = -1;

/**
 * Returns the module `virtual:kubernetes-shapes`, whose declaration explains it. The page's first
 * download includes it, so it leaves out what is inside a status or a field that is not modelled.
 */
export function fieldShapes(kinds: readonly Kind[]) {
  const shapes: Shape[] = [];
  const indexes = new Map<Struct | string, number>();
  const indexOf = (identity: Struct | string, describe: () => Shape): number => {
    if (!indexes.has(identity)) {
      // A struct can contain itself, so it gets its index before its fields.
      const index = shapes.push({}) - 1;
      indexes.set(identity, index);
      shapes[index] = describe();
    }
    return indexes.get(identity)!;
  };
  const ofStruct = (struct: Struct): number =>
    indexOf(struct, () => ({
      ...Object.fromEntries(
        Object.entries(struct.fields).map(([name, field]) => [name, ofField(field, name)]),
      ),
      ...(struct.others && { '*': UNKNOWN }),
    }));
  const ofField = ({ type, struct, of, notModelled }: Field, name = ''): number => {
    if (type === 'any') return UNKNOWN;
    if (struct) return name === 'status' || notModelled === true ? UNKNOWN : ofStruct(struct());
    const shape: Shape = of ? { [type === 'list' ? '-' : '*']: ofField(of) } : {};
    return indexOf(JSON.stringify(shape), () => shape);
  };
  const roots = kinds.map((kind) => [`${apiVersionOf(kind)} ${kind.kind}`, ofStruct(kind.fields)]);
  return { kinds: Object.fromEntries(roots), shapes };
}
