import { expect, it } from 'vitest';
import { readShapes } from '../../../app/panels/editor/writing/readShapes.ts';
import type { Field } from '../../../engine/api/fields/Field.ts';
import { apiVersionOf } from '../../../engine/api/Kind.ts';
import { KINDS } from '../../../engine/api/kinds.ts';
import { fieldShapes } from './fieldShapes.ts';

it('the editor reads the keys of every field as the kinds define them', () => {
  const { kinds, shapes } = readShapes(fieldShapes(KINDS));
  const compared = new Set<number>();
  const compare = (index: number, fields: Readonly<Record<string, Field>>, path: string): void => {
    const shape = shapes[index]!;
    const keys = Object.keys(shape).filter((key) => key in fields || key !== '*');
    expect(keys, path).toEqual(Object.keys(fields));
    if (compared.has(index)) return;
    compared.add(index);
    for (const [key, { type, struct, of }] of Object.entries(fields)) {
      const inner = struct?.().fields ?? (of ? { [type === 'list' ? '-' : '*']: of } : {});
      if (shape[key] !== -1) compare(shape[key]!, inner, `${path}.${key}`);
    }
  };
  for (const kind of KINDS)
    compare(kinds[`${apiVersionOf(kind)} ${kind.kind}`]!, kind.fields.fields, kind.kind);
  expect(compared.size).toBe(shapes.length);
});
