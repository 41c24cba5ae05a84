import * as v from 'valibot';
import { expect, it } from 'vitest';
import { EXPERIMENT } from '../../../course/lessons/experiment/Experiment.ts';
import { beforeChoices, formatChoices, parseChoices } from './linkedChoices.ts';

const experiment = v.parse(EXPERIMENT, {
  id: 'verbs',
  question: 'Which verbs?',
  controls: [
    { id: 'verbs', sets: 'variable', values: ['get,list', 'get', 'get,watch'] },
    { id: 'image', sets: 'variable', values: ['web:1', 'web:10'] },
  ],
  compare: { image: 'web:10' },
  action: { label: 'Run', steps: [] },
  picture: { view: 'terminal' },
});

it('opens a question about a difference with both runs, under its plain link', () => {
  const opening = parseChoices(experiment, '');
  expect(opening).toEqual({ verbs: 'get,list', image: 'web:10' });
  expect(formatChoices(experiment, opening)).toBe('');
  expect(parseChoices(experiment, 'verbs:put,gone:1,__proto__:x,,:')).toEqual(opening);
});

it('keeps every choice, also of names with commas and colons', () => {
  for (const verbs of ['get,list', 'get', 'get,watch']) {
    for (const image of ['web:1', 'web:10'])
      expect(parseChoices(experiment, formatChoices(experiment, { verbs, image }))).toEqual({
        verbs,
        image,
      });
  }
});

it('applies the other controls to both of two compared runs, and otherwise keeps Before fixed', () => {
  const defaults = { verbs: 'get,list', image: 'web:1' };
  const both = { verbs: 'get', image: 'web:10' };
  expect(beforeChoices(experiment, both)).toEqual({ verbs: 'get', image: 'web:1' });
  expect(beforeChoices(experiment, { ...defaults, verbs: 'get' })).toEqual(defaults);
  expect(beforeChoices({ ...experiment, compare: undefined }, both)).toEqual(defaults);
  const predict = { values: both, text: 'And now?', options: [] };
  expect(beforeChoices({ ...experiment, predict }, both)).toEqual(defaults);
});
