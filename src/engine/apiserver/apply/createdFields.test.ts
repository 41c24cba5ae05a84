import { expect, it } from 'vitest';
import { decode } from '../../api/fields/decode.ts';
import type { Field } from '../../api/fields/Field.ts';
import { KINDS } from '../../api/kinds.ts';
import { Prng } from '../../sim/Prng.ts';
import { rootOf } from './atom.ts';
import { createdFields } from './createdFields.ts';
import { updateOwners } from './fieldManager.ts';
import { writeManagers } from './Managers.ts';
import { zeroObject } from './ownership.ts';
import { resetOf } from './resets.ts';

const prng = new Prng(1);

/** Returns a value with about half of its fields, with empty parts and repeated list keys. */
function randomValue(f: Field, depth: number): unknown {
  const some = <T>(all: readonly T[]): T[] => all.filter(() => depth < 7 && prng.int(2) === 0);
  const inner = (of: Field): unknown => randomValue(of, depth + 1);
  if (f.type === 'struct') {
    const fields = some(Object.entries(f.struct!().fields));
    return Object.fromEntries(fields.map(([key, of]) => [key, inner(of)]));
  }
  if (f.type === 'map')
    return Object.fromEntries(some(['b', 'a']).map((key) => [key, inner(f.of!)]));
  if (f.type === 'list') return some([f.of!, f.of!, f.of!]).map(inner);
  if (f.type === 'string') return 'a'.repeat(prng.int(3));
  if (f.type === 'bool') return prng.int(2) === 0;
  return f.type.startsWith('int') ? prng.int(3) : undefined;
}

it('returns the fields of `updateOwners` in the same order, for random objects of all kinds', () => {
  const by = { name: 'a', operation: 'Update', apiVersion: 'v1', subresource: '' } as const;
  let owned = 0;
  for (const kind of KINDS) {
    const [root, zero, reset] = [rootOf(kind.fields), zeroObject(kind), resetOf(kind, '')];
    for (let i = 0; i < 20; i++) {
      const { value } = decode(kind.fields, randomValue(root, 0));
      const managers = updateOwners(
        zero,
        value,
        { managers: new Map(), by },
        { root, reset, time: undefined },
      );
      const fields = createdFields(kind, value as object);
      expect(JSON.stringify(fields), kind.kind).toBe(
        JSON.stringify(writeManagers(managers)?.[0]?.fieldsV1),
      );
      if (fields) owned++;
    }
  }
  expect(owned).toBeGreaterThan(10 * KINDS.length);
});
