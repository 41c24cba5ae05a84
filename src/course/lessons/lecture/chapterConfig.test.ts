import { expect, it } from 'vitest';
import { EPOCH } from '../../../engine/sim/time.ts';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { chapterConfig } from './chapterConfig.ts';
import { readLecture } from './readLecture.ts';

const SHOP = String(releasedSample('1.1.0-shop.lecture.yaml'));

function strictFromOf(source: string): number | undefined {
  const read = readLecture(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return chapterConfig(read.value.chapters[0]!).strictFrom;
}

it('ends the rules of 1.1.0 after the last slide that it recorded', () => {
  expect(strictFromOf(SHOP)).toBe(EPOCH + 163_036_246);
});

it('gives a newer recording the current rules', () => {
  const newer = SHOP.replace(/^( +)start:/m, '$1recorded: { engine: new }\n$&');
  expect(strictFromOf(newer)).toBeUndefined();
});

it('gives a handwritten chapter the current rules, even if a slide has a time', () => {
  const step = '{ kind: tour, id: a, text: A, at: 30s, do: [{ run: kubectl get pods }] }';
  const source = `{ id: own, title: A, chapters: [{ title: A, steps: [${step}] }] }`;
  expect(strictFromOf(source)).toBeUndefined();
});
