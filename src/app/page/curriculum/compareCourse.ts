import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import { sharedCourse } from '../../../course/lessons/class/sharedCourse.ts';
import type { OwnCourse } from '../../../course/lessons/course/readOwnCourse.ts';
import { normalized } from '../../../course/lessons/readDocument.ts';
import { documentsOf } from '../../base/documents/documents.ts';
import { importedRevision, relativesOf } from '../../base/documents/importDocuments.ts';
import type { NewDocument, SavedDocument } from '../../base/documents/SavedDocument.ts';
import { revisionOf } from './courseOrigin.ts';
import { readSavedCourse } from './readSavedCourse.ts';

/** What a course that comes in is to a saved one with its ID. */
interface Relation {
  readonly is: 'same' | 'own' | 'newer' | 'older' | 'unknown';
  readonly saved: SavedDocument;
}

function comparable({ files = {}, ...rest }: OwnCourse['file']): unknown {
  const texts = Object.entries(files).map(([name, text]) => [name, normalized(text)]);
  // Fields that are undefined must not count.
  return JSON.parse(JSON.stringify({ ...rest, files: Object.fromEntries(texts) }));
}

/** Returns a course as it is shared with its speaker notes, and without them. */
function sharedForms({ file, items }: OwnCourse) {
  const lectures = [...items].flatMap(([name, { kind }]) => (kind === 'lecture' ? name : []));
  return [sharedCourse(file, []), sharedCourse(file, lectures)] as const;
}

/** Returns whether a course lacks an item or the speaker notes of the saved one. */
export function lacksPartsOf(saved: OwnCourse, given: OwnCourse): boolean {
  const hasNotes = (course: OwnCourse): boolean => !equalJson(...sharedForms(course));
  const lacksItem = [...saved.items.keys()].some((name) => !given.items.has(name));
  return lacksItem || (hasNotes(saved) && !hasNotes(given));
}

/** Release 1.3 shared a copy under its numbered key instead of its ID. */
function findRenumbered(document: NewDocument): SavedDocument | undefined {
  return relativesOf(document).find(
    (one) => one.key !== document.key && one.name === document.name && readSavedCourse(one),
  );
}

/** Returns whether a course is the saved one, or what sharing makes of it. */
function isPartOf(saved: OwnCourse, given: OwnCourse): boolean {
  return [saved.file, ...sharedForms(saved)].some((form) =>
    equalJson(comparable(form), comparable(given.file)),
  );
}

/** Finds the saved course that a course from a link or a file is a version of. */
export function compareCourse(document: NewDocument): Relation | undefined {
  const course = readSavedCourse(document)!;
  const given = importedRevision(document);
  const namesakes = documentsOf('course').filter((one) => readSavedCourse(one)?.id === course.id);
  const [latest] = namesakes
    .map((saved) => ({ saved, ...revisionOf(saved) }))
    .filter(({ origin }) => origin === given?.origin)
    .sort((a, b) => b.revision - a.revision);
  if (given && latest) {
    const { saved } = latest;
    const lead = given.revision - latest.revision;
    const isImport = importedRevision(saved) !== undefined;
    if (isImport && lead !== 0) return { is: lead > 0 ? 'newer' : 'older', saved };
    // A later revision of the user's own course was made in another browser.
    if (!isImport && lead <= 0) return { is: 'own', saved };
  }
  const same = namesakes.find((saved) => isPartOf(readSavedCourse(saved)!, course));
  if (same) return { is: 'same', saved: same };
  const saved = latest?.saved ?? namesakes.at(-1) ?? findRenumbered(document);
  return saved && { is: 'unknown', saved };
}
