import { expect, test } from 'vitest';
import { EXPLAINED_STRUCTS } from '../../../clients/kubectl/explain/explainedStructs.ts';
import { modelOf } from './apiModels.ts';

test('every struct of every kind has the fields of the API, and no other', () => {
  const wrong: string[] = [];
  for (const s of EXPLAINED_STRUCTS) {
    const own = Object.keys(s.fields);
    const model = modelOf(s.go, own);
    const real = [...(model?.fields.keys() ?? [])];
    for (const f of real) if (!own.includes(f)) wrong.push(`${s.go}.${f} is missing`);
    for (const f of own) if (!real.includes(f)) wrong.push(`${s.go}.${f} is not in the API`);
  }
  expect(wrong).toEqual([]);
  expect(EXPLAINED_STRUCTS.length).toBeGreaterThan(300);
});
