import { expect, it } from 'vitest';
import { takeHuesBack, workloadNamed } from '../../base/stores/workloads.ts';
import { switchHues } from './switchHues.ts';

const hues = (...names: string[]) => names.map((name) => workloadNamed('default', name).hue);

it("keeps a chapter's colors through a preview of the next one, and the visitor's through both", () => {
  const [first, second] = [{}, {}];
  expect(hues('own', 'db', 'web')).toEqual([1, 2, 3]);
  switchHues(first);
  expect(hues('web', 'api')).toEqual([1, 2]);
  switchHues(second);
  expect(hues('api')).toEqual([1]);
  switchHues(first);
  expect(hues('api', 'web')).toEqual([2, 1]);
  takeHuesBack();
  expect(hues('web')).toEqual([3]);
});

it('gives a recorded chapter the colors of the page that it was recorded on', () => {
  switchHues({}, [{ recorded: { engine: 'any', hues: { 'default/db': 1, 'default/web': 5 } } }]);
  expect(hues('web', 'db')).toEqual([5, 1]);
});
