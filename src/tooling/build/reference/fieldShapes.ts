import type { Field, Struct } from '../../../engine/api/fields/Field.ts';
import { apiVersionOf, type Kind } from '../../../engine/api/Kind.ts';

const UNKNOWN = ':-1';

/**
 * Returns the text of `virtual:kubernetes-shapes`, which `readShapes.ts` explains. The page's first
 * download includes it, so it leaves out what is inside a status or a field that is not modelled.
 */
export function fieldShapes(kinds: readonly Kind[]): string {
  const indexes = new Map<Struct, number>();
  let last = 0;
  const ofStruct = (struct: Struct): string => {
    if (indexes.has(struct)) return `:${indexes.get(struct)}`;
    // A struct can contain itself, so it gets its index before its fields.
    indexes.set(struct, ++last);
    const keys = Object.entries(struct.fields).map(([name, field]) => name + ofField(field, name));
    if (struct.others) keys.push(`*${UNKNOWN}`);
    return `(${keys.join()})`;
  };
  const ofField = ({ type, struct, of, notModelled }: Field, name = ''): string => {
    if (type === 'any') return UNKNOWN;
    if (struct) return name === 'status' || notModelled === true ? UNKNOWN : ofStruct(struct());
    if (!of) return '';
    last++;
    return `(${type === 'list' ? '-' : '*'}${ofField(of)})`;
  };
  return kinds.map((kind) => `${apiVersionOf(kind)} ${kind.kind}${ofStruct(kind.fields)}`).join();
}
