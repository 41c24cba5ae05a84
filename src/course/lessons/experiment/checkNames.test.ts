import { expect, test } from 'vitest';
import { smallExperiment } from '../../../tooling/testing/experiments/smallExperiment.ts';
import { checkResultNames } from './checkNames.ts';

const checking = (fields: object) => () =>
  checkResultNames(
    smallExperiment({ picture: { view: 'cluster' }, measure: { picture: 'ready' }, ...fields }),
    ['ready'],
  );

test.each([
  [{ measure: { picture: 'raedy' } }, 'raedy → ready'],
  [{ measure: { picture: 'web>wbe' } }, 'web>wbe'],
  [{ sentences: [{ text: 'a', when: { picture: 'raedy', atMost: 0 } }] }, 'raedy'],
  [{ sentences: [{ text: '${{ replicas }} ${{ raedy }}', when: { atMost: 0 } }] }, 'raedy'],
])('%j names an unknown result', (fields, message) => {
  expect(checking(fields)).toThrow(message);
});

test.each(['ready', 'lastStop', 'web>web'])('a run can have the result %s', (picture) => {
  expect(checking({ measure: { picture } })).not.toThrow();
});
