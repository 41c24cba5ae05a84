import type { Node } from 'yaml';
import { parseDocument } from 'yaml';
import type { Read } from '../../../../lessons/readDocument.ts';
import type { LectureEntry } from './lectureList.ts';
import { readEntry } from './lectureList.ts';

/** An id has at most 63 characters, including its number. */
const STEM_MAX = 58;

/** Numbers a lecture's id if a different lecture in the list has it: `week2` becomes `week2-2`. */
export function withFreeId(entry: LectureEntry, list: readonly LectureEntry[]): Read<LectureEntry> {
  const isTaken = ({ name, source }: LectureEntry): boolean =>
    list.some((other) => other.name === name && other.source !== source);
  const { source, lecture } = entry;
  let read: Read<LectureEntry> = { value: entry };
  for (let number = 2; 'value' in read && isTaken(read.value); number++) {
    const [from, to] = (parseDocument(source).get('id', true) as Node).range!;
    const id = `${lecture.id.slice(0, STEM_MAX)}-${number}`;
    read = readEntry(
      source.slice(0, from) + source.slice(from, to).replace(/.*\S/s, id) + source.slice(to),
    );
  }
  return read;
}
