import { beforeEach, expect, it } from 'vitest';
import { restoreHues, workloadNamed } from '../../base/stores/workloads.ts';
import { setHuesAside, switchHues, takeHuesBack } from './switchHues.ts';

const hues = (...names: string[]) => names.map((name) => workloadNamed('default', name).hue);

beforeEach(() => {
  takeHuesBack();
  restoreHues({ shown: [] });
});

it("keeps a chapter's colors through the next one and a lesson, and the visitor's through all", () => {
  const [first, second] = [{}, {}];
  expect(hues('own', 'db', 'web')).toEqual([1, 2, 3]);
  switchHues(first);
  const [api, db] = hues('api', 'db');
  switchHues(second);
  // Both names want the same hue.
  expect(hues('db')).toEqual([api]);
  switchHues(first);
  setHuesAside();
  expect(hues('db')).toEqual([api]);
  switchHues(first);
  expect(hues('db', 'api')).toEqual([db, api]);
  takeHuesBack();
  expect(hues('web')).toEqual([3]);
});

it('gives a recorded chapter the colors of the page that it was recorded on', () => {
  switchHues({}, [{ recorded: { engine: 'any', hues: { 'default/db': 1, 'default/web': 5 } } }]);
  expect(hues('web', 'db')).toEqual([5, 1]);
});

it.each([
  ['the playground', takeHuesBack],
  ['a lesson', setHuesAside],
])('gives six workloads six colors in %s, and then keeps equal letters apart', (_, enter) => {
  enter();
  expect(new Set(hues('api', 'db', 'auth', 'cart', 'admin', 'web')).size).toBe(6);
  expect(new Set(hues('api', 'auth', 'admin', 'audit', 'alerts', 'assets')).size).toBe(6);
});

it('gives the same name in two namespaces two colors', () => {
  setHuesAside();
  expect(workloadNamed('staging', 'web').hue).not.toBe(workloadNamed('default', 'web').hue);
});
