import * as v from 'valibot';
import { expect, it } from 'vitest';
import { LECTURE_STEP } from '../../../course/lessons/lecture/Lecture.ts';
import type { Slide } from './Slide.ts';
import { slideProse } from './slideProse.ts';

const stepWith = (fields: object) => v.parse(LECTURE_STEP, { id: 'a', text: 'T', ...fields });
const slide: Slide = { at: 0, vars: {} };

it('follows the names of beats that a run lacks or repeats', () => {
  const step = stepWith({
    kind: 'scene',
    scene: 'request',
    beats: ['a', 'b', 'c'],
    prose: ['A', 'B', 'C'],
  });
  const beats = ['a', 'a', 'c'].map((name) => ({ name }));
  const slides = beats.map((_, beat) => ({ ...slide, scene: { beats, beat } as never }));
  expect(slideProse(step, slides)).toEqual(['A', undefined, 'C']);
});

it('keeps the explanation for the answer, and the prose of a hop for that hop', () => {
  const options = [{ value: 1 }, { value: 2 }];
  const question = stepWith({ kind: 'question', options, prose: 'A', explanation: 'B' });
  const action = stepWith({
    kind: 'do',
    do: [{ wait: '1s' }],
    hops: [{ hop: 'bind' }],
    prose: ['A'],
  });
  expect(slideProse(question, [slide, slide])).toEqual(['A', 'B']);
  expect(slideProse(action, [slide, slide])).toEqual([undefined, 'A']);
});
