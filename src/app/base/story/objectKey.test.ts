import { expect, it } from 'vitest';
import { KINDS } from '../../../engine/api/kinds.ts';
import { kindNameOf } from './objectKey.ts';

it('spells the kind of every built-in resource as the API does', () => {
  expect(KINDS.map(({ resource }) => kindNameOf(resource))).toEqual(KINDS.map(({ kind }) => kind));
  expect(['httproutes', 'greetings', ''].map(kindNameOf)).toEqual(['HTTPRoute', 'Greeting', '']);
});
