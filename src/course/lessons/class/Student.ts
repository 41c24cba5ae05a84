import type { ProgressFile } from '../Progress.ts';
import { comparableName, shareAnId } from '../Progress.ts';

/** The most students of a class. */
export const STUDENTS_MAX = 300;

/** A progress file with its name, which begins with its folder if that was dropped. */
export interface Student extends ProgressFile {
  readonly file: string;
}

/** A class after files were added. */
export interface Added {
  readonly files: readonly Student[];
  /** The files that others without an id have replaced. They may be those of other students. */
  readonly replaced: readonly Student[];
}

/** Returns a student's name, or that of the file. */
export function studentName({ name, file }: Student): string {
  return name.trim() || file;
}

/** Returns the names that several rows have. */
export function repeatedNames(students: readonly Student[]): readonly string[] {
  const names = students.map(({ name }) => comparableName(name));
  const isRepeated = (name: string, at: number): boolean =>
    name !== '' && names.indexOf(name) === at && names.lastIndexOf(name) > at;
  return students.filter((_, at) => isRepeated(names[at]!, at)).map(studentName);
}

const wordsOf = ({ name }: Student): readonly string[] =>
  name
    .normalize()
    .toLowerCase()
    .match(/\p{L}+|\p{N}+/gu) ?? [];

const lettersOf = ({ name }: Student): string => comparableName(name).replaceAll(/\P{L}/gu, '');

/** A student may first forget their name or number. Returns the file with the full name, if that is certain. */
function withFullName(file: Student, sameId: readonly Student[]): Student {
  const fits = (short: Student, long: Student): boolean =>
    ['', lettersOf(long)].includes(lettersOf(short)) &&
    wordsOf(short).every((word) => wordsOf(long).includes(word));
  const longer = sameId.filter((other) => fits(file, other));
  const [longest = file] = longer.sort((a, b) => wordsOf(b).length - wordsOf(a).length);
  return longer.every((other) => fits(other, longest)) ? longest : file;
}

/** Groups files by student: the name must be the same, and unless `byName` is set, also an ID. */
export function filesByStudent(files: readonly Student[], byName = false): readonly Student[][] {
  const namesakes = new Map<string, Student[][]>();
  for (const file of files) {
    const sameId = files.filter(({ id }) => id !== undefined && id === file.id);
    const name = comparableName(withFullName(file, sameId).name);
    const groups = namesakes.get(name) ?? [];
    const own = groups.filter(
      (group) => (byName && name !== '') || group.some((other) => shareAnId(other, file)),
    );
    namesakes.set(name, [...groups.filter((group) => !own.includes(group)), [...own.flat(), file]]);
  }
  return [...namesakes.values()].flat();
}

/** All files without a name are called alike, so only a student's own subfolder identifies one. */
function seemsLater(old: Student, file: Student): boolean {
  if (old.id !== undefined || old.file !== file.file || old.name !== file.name) return false;
  const isNamed = file.name.trim() !== '' || file.file.includes('/');
  return isNamed && old.done.every((key) => file.done.includes(key));
}

/** Adds files to a class. A file without an id replaces at most one of the earlier ones. */
export function withFiles(known: readonly Student[], added: readonly Student[]): Added {
  const files = [...known];
  const replaced: Student[] = [];
  for (const file of added) {
    const at = known.findIndex(
      (old, i) => file.id === undefined && old === files[i] && seemsLater(old, file),
    );
    if (at < 0) files.push(file);
    else replaced.push(...files.splice(at, 1, file));
  }
  return { files, replaced };
}
