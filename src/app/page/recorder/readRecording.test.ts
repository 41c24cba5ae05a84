import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { readBackup } from '../../panels/keep/backup/backupFile.ts';
import { lectureSource } from './lectureSource.ts';
import { readRecording } from './readRecording.ts';
import { chaptersOf } from './Recording.ts';
import { recoverRecording } from './recoverRecording.ts';

const sample = (name: string) =>
  readFileSync(new URL(`../../../../e2e/recordings/released/${name}`, import.meta.url));

const { localStorage: local } = JSON.parse(
  String(gunzipSync(sample('78eea300.storage.json.gz'))),
) as { localStorage: Record<string, string> };

describe.each([
  ['1.1.0', String(sample('1.1.0.recording.json'))],
  ['78eea300', local['kubarium.recording.1']!],
])('the recording that %s stored', (release, stored) => {
  const recording = readRecording(stored)!;

  it('keeps every field', () => {
    const chapters = chaptersOf(recording).map((one, i) => ({ ...one, ...recording.runs[i] }));
    expect({ ...recording, chapters }).toMatchObject(JSON.parse(stored) as object);
    expect(readRecording(JSON.stringify(recording))).toEqual(recording);
  });

  it('gives the same lecture as it did then', () => {
    expect(readLecture(lectureSource(recording))).toEqual(
      readLecture(String(sample(`${release}.lecture.yaml`))),
    );
  });

  it('is refused if it is corrupted', () => {
    for (const text of [stored.slice(0, -1), 'null', JSON.stringify({ ...recording, runs: [] })])
      expect(readRecording(text)).toBeUndefined();
  });
});

it('reads the recording in a backup of 1.3.0, with its image, prose and points', async () => {
  const entries = await readBackup(new Blob([sample('1.3.0.backup.gz')]));
  const { content } = entries
    .flatMap((entry) => (entry.is === 'document' ? entry.document.files : []))
    .find(({ name }) => name === 'recording.json')!;
  const recording = readRecording(content)!;
  expect(recording.slides).toMatchObject([
    { proposed: { translations: { ko: expect.stringContaining('Pod 1개') } } },
    { image: expect.stringMatching(/^data:image\//), prose: '서버 한 대가 노드 하나입니다.' },
    { points: 'A server is a node.\nA node runs Pods.' },
  ]);
  expect(readLecture(lectureSource(recording))).toEqual(
    readLecture(String(sample('1.3.0.lecture.yaml'))),
  );
});

function recovered(source: string) {
  const { value: lecture } = readLecture(source) as { value: Lecture };
  return recoverRecording({ name: 'own:a', lecture, source });
}

it.each(['1.1.0', '1.1.0-shop', '78eea300', '1.3.0'])(
  'recovers the slides of %s from its file',
  (name) => {
    const source = String(sample(`${name}.lecture.yaml`));
    expect(readLecture(lectureSource(recovered(source)!))).toEqual(readLecture(source));
    expect(recovered(`# A comment would be lost.\n${source}`)).toBeUndefined();
    expect(recovered(`about: A recording has no place for this.\n${source}`)).toBeUndefined();
  },
);

it('does not take a handwritten lecture for a recording', () => {
  expect(recovered(String(sample('b1485f92.lecture.yaml')))).toBeUndefined();
});
