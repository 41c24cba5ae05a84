import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import type { Read } from '../../../../lessons/readDocument.ts';
import { decodeText } from '../../../base/link/shareCode.ts';
import { lectureFragment } from './lectureLink.ts';
import type { LectureEntry } from './lectureList.ts';
import { readEntry, useLectures } from './lectureList.ts';
import { withFreeId } from './withFreeId.ts';

function valueOf(read: Read<LectureEntry>): LectureEntry {
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

const entry = (text: string, id = 'week') =>
  valueOf(
    readEntry(`id: ${id} # kept
title: Week
chapters: [{ title: One, steps: [{ id: week, kind: title, text: ${text} }] }]`),
  );

it('a linked lecture gets another id only if a different lecture has its id', () => {
  const [mine, theirs] = [entry('Mine'), entry('Theirs')];
  expect(valueOf(withFreeId(mine, [mine]))).toEqual(mine);
  const copy = valueOf(withFreeId(theirs, [mine]));
  expect(copy).toEqual(entry('Theirs', 'week-2'));
  expect(valueOf(withFreeId(theirs, [mine, copy]))).toEqual(copy);
  expect(valueOf(withFreeId(entry('Third', '"week"'), [mine, copy])).name).toBe('own:week-3');
  const longest = 'a'.repeat(63);
  expect(valueOf(withFreeId(entry('A', longest), [entry('B', longest)])).name).toMatch(/a-2$/);
});

it('a link holds 30 steps with notes in two languages, but not the whole built-in lecture', async () => {
  const { source } = useLectures.getState()[0]!;
  const lecture = parse(source) as { chapters: { steps: unknown[] }[] };
  const steps = lecture.chapters.flatMap((chapter) => chapter.steps).slice(0, 30);
  const part = stringify({ ...lecture, chapters: [{ title: 'All', steps }] });
  expect(await decodeText((await lectureFragment(part))!.replace('#lecture=', ''))).toBe(part);
  expect(await lectureFragment(source)).toBeUndefined();
});
