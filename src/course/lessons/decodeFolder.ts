import { decodeBytes } from '../../engine/shell/text/decodeBytes.ts';
import { isCourse } from './course/isCourse.ts';
import type { Problem, Read } from './readDocument.ts';
import { FILE_MAX, FILE_WITH_IMAGES_MAX, withoutBitmaps } from './readDocument.ts';
import type { Folder } from './readLesson.ts';

/** A file above this many bytes certainly exceeds the limits, even with a byte order mark. Readers may stop after it. */
export const BYTES_MAX = FILE_WITH_IMAGES_MAX + 3;

/** A text that is somewhat too long still opens in the editor, where it can be shortened. */
const TEXT_MAX = 3 * FILE_MAX;

/** A file's name with its bytes, which are undefined when it could not be read. */
export type RawFile = readonly [name: string, bytes: Uint8Array | undefined];

/** Returns the texts of lesson, course or progress files, or a mistake for each that has none. */
export function decodeFolder(files: readonly RawFile[]): Read<Folder> {
  const texts: [string, string][] = [];
  const problems = files.flatMap(([file, bytes]): readonly Problem[] => {
    if (!bytes) return [{ line: 0, code: 'absent', detail: file }];
    const tooLarge = [{ file, line: 0, code: 'tooLarge', detail: '' }];
    if (bytes.length > BYTES_MAX) return tooLarge;
    const decoded = decodeBytes(bytes);
    if ('refused' in decoded) {
      const code = decoded.refused === 'utf16' ? 'utf16' : 'encoding';
      return [{ file, line: decoded.line, code, detail: '' }];
    }
    // A course contains other files, so its reader has a limit of its own.
    if (withoutBitmaps(decoded.text).length > TEXT_MAX && !isCourse(decoded.text)) return tooLarge;
    texts.push([file, decoded.text]);
    return [];
  });
  return problems.length > 0 ? { problems } : { value: Object.fromEntries(texts) };
}
