import type { Field, Struct } from '../../../engine/api/fields/Field.ts';
import { similarFields } from './similarNames.ts';

/** A field on the way from a struct to one of the fields below it. */
export interface Level {
  readonly name: string;
  readonly field: Field;
}

type Paths = ReadonlyMap<string, readonly (readonly Level[])[]>;

const LEVELS_MAX = 3;

const known = new WeakMap<Struct, Paths>();

/** Returns the struct that a field holds, by itself or as the items of a list. */
function structIn(field: Field): Struct | undefined {
  return (field.type === 'list' ? field.of! : field).struct?.();
}

/** Returns the fields of a struct that people write. */
const inner = ({ fields }: Struct) =>
  Object.entries(fields).filter(([name]) => name !== 'status' && name !== 'managedFields');

function shortestPaths(root: Struct): Paths {
  const found = new Map<string, (readonly Level[])[]>();
  let open = [{ struct: root, path: [] as readonly Level[] }];
  for (let depth = 1; depth <= LEVELS_MAX; depth++) {
    open = open.flatMap(({ struct, path }) =>
      inner(struct).flatMap(([name, field]) => {
        const below = structIn(field);
        return below ? [{ struct: below, path: [...path, { name, field }] }] : [];
      }),
    );
    for (const { struct, path } of open)
      for (const name of Object.keys(struct.fields)) {
        const paths = found.get(name) ?? [];
        if ((paths[0] ?? path).length === depth) found.set(name, [...paths, path]);
      }
  }
  return found;
}

/** Returns the shortest paths from a struct to those below it that have a field. One level down, its name may be mistyped. */
export function missingLevels(struct: Struct, name: string): readonly (readonly Level[])[] {
  if (!known.has(struct)) known.set(struct, shortestPaths(struct));
  const isNear = ([, field]: readonly [string, Field]): boolean =>
    field.struct !== undefined && similarFields(field.struct(), name).length > 0;
  const near = () =>
    inner(struct)
      .filter(isNear)
      .map(([key, field]) => [{ name: key, field }]);
  return known.get(struct)!.get(name) ?? near();
}
