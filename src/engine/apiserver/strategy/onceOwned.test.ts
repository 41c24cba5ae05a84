import { expect, it } from 'vitest';
import { onceOwned } from './onceOwned.ts';

const owner = (name: string): object => ({ apiVersion: 'v1', kind: 'Pod', name, uid: 'u' });

it('keeps one of two equal owners and reports their uid', () => {
  const ownerReferences = [owner('a'), owner('b'), owner('a')];
  const object = { metadata: { name: 'x', ownerReferences } };
  const { object: after, warnings } = onceOwned({ object, warnings: [] });
  expect(after.metadata?.ownerReferences).toEqual([owner('a'), owner('b')]);
  expect(warnings).toEqual([expect.stringMatching(/^\.metadata\.ownerReferences .*: u$/)]);
  const fine = { object: after, warnings: [] };
  expect(onceOwned(fine)).toBe(fine);
});
