import { expect, it } from 'vitest';
import { stubBrowserStorage } from '../../../testing/stubBrowserStorage.ts';

it('records a first guess at once, and adds its result later', async () => {
  stubBrowserStorage();
  const { recordFirstGuess, useProgress } = await import('./progress.ts');
  const record = (chosen?: string, result?: string) => {
    recordFirstGuess('experiment/deploy', chosen, result);
    return useProgress.getState().guesses['experiment/deploy'];
  };
  expect(record(undefined, 'same')).toBeUndefined();
  expect(record('none')).toEqual({ chosen: 'none' });
  expect(record('fewer', 'same')).toEqual({ chosen: 'none', result: 'same' });
  expect(record('fewer', 'fewer')).toEqual({ chosen: 'none', result: 'same' });
});
