import type { CourseItem } from '../course/Syllabus.ts';
import { readExperiment } from '../experiment/readExperiment.ts';
import { fileKindOf } from '../fileKindOf.ts';
import { readLecture } from '../lecture/readLecture.ts';
import type { Read } from '../readDocument.ts';
import { normalized } from '../readDocument.ts';
import { readLesson } from '../readLesson.ts';

const READERS = { lesson: readLesson, lecture: readLecture, experiment: readExperiment };

/** A teacher's lecture, experiment or lesson that can be added to a course. */
export interface OwnItem extends Pick<CourseItem, 'kind' | 'id' | 'title'> {
  readonly source: string;
}

/** Reads a file of any of the three kinds. */
export function readOwnItem(source: string): Read<OwnItem> {
  const kind = fileKindOf(source);
  const read = READERS[kind](source);
  if ('problems' in read) return read;
  const title = 'title' in read.value ? read.value.title : read.value.question;
  return { value: { kind, id: read.value.id, title, source: normalized(source) } };
}
