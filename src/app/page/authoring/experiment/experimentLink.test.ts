import { expect, it, vi } from 'vitest';
import { experimentSource } from '../../../../tooling/testing/experiments/experimentSource.ts';
import { stubBrowserStorage } from '../../../../tooling/testing/stubBrowserStorage.ts';

it("the URL of a user's experiment contains its file, unless that may have a password", async () => {
  stubBrowserStorage();
  vi.stubGlobal('window', Object.assign(window, { location: new URL('https://kubarium.test/') }));
  const { experimentLink } = await import('./experimentLink.ts');
  const source = experimentSource(['{ id: n, path: spec.replicas, values: [1, 2] }']);
  const linkWith = (file: string) =>
    experimentLink({ name: 'own:sample', source: `${source}  ${file}: A=b` });
  expect(await linkWith('notes.txt')).toMatch(/^\/\?experiment=own%3Asample#experiment=1\./);
  expect(await linkWith('db.env')).toBe('/?experiment=own%3Asample');
});
