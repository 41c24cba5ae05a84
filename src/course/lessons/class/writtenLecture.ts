import type { Text } from '../Lesson.ts';
import { normalized, readDocument } from '../readDocument.ts';

/** A lecture as its file has it, without defaults, so that it can be changed and written again. */
export interface WrittenLecture {
  readonly id?: string;
  readonly title?: Text;
  readonly language?: string | undefined;
  readonly order?: readonly { readonly title: Text; readonly steps: readonly string[] }[];
  readonly chapters: readonly {
    readonly title: Text;
    readonly steps: readonly { id: string; recalls?: string; notes?: Text; ask?: Text }[];
  }[];
  readonly files?: Readonly<Record<string, string>>;
}

/** Parses a lecture that is known to be valid. */
export function writtenLecture(source: string): WrittenLecture {
  const read = readDocument(normalized(source));
  if ('problems' in read) throw new Error(`The lecture is invalid: ${read.problems[0]?.code}`);
  return read.value.data as WrittenLecture;
}
