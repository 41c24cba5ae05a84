import { expect, it } from 'vitest';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { chapterConfig, chapterRelease } from './chapterConfig.ts';
import { readLecture } from './readLecture.ts';

const SHOP = String(releasedSample('1.1.0-shop.lecture.yaml'));
const recorded = (fields: string) => SHOP.replace(/^( +)start:/m, `$1recorded: { ${fields} }\n$&`);

const STEP = '{ kind: tour, id: a, text: A, at: 30s, do: [{ run: kubectl get pods }] }';
const HANDWRITTEN = `{ id: own, title: A, chapters: [{ title: A, steps: [${STEP}] }] }`;

it.each([
  ['1.1.0', SHOP, '1.1', 'v1.36.3'],
  ['1.2, on a cluster of 1.1.0', recorded('engine: a, strictFrom: 7'), '1.1', 'v1.36.3'],
  ['1.4', recorded('engine: a'), '1.4', 'v1.36.3'],
  ['1.5', recorded('engine: a, webhooksFrom: 0'), undefined, 'v1.36.3'],
  ['a later release', recorded('engine: a, version: v1.36.1'), undefined, 'v1.36.1'],
  ['a teacher, with the time of a slide', HANDWRITTEN, undefined, 'v1.36.3'],
])('tells the release and the version of a chapter by %s', (_, source, release, version) => {
  const read = readLecture(source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  const chapter = read.value.chapters[0]!;
  expect([chapterRelease(chapter), chapterConfig(chapter).version]).toEqual([release, version]);
});

it('names a version of Kubernetes that it does not have', () => {
  const read = readLecture(recorded('engine: a, version: v1.99.0'));
  expect(JSON.stringify(read)).toContain('a supported version of Kubernetes');
});
