import { fieldPlace } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import type { NoteField } from '../../../../protocol/timeNotes.ts';
import type { NoteMark } from '../../../panels/editor/text/noteMarks.ts';

function lineOf(
  text: string,
  namespace: string,
  { object, path, origin }: NoteField,
): number | undefined {
  if (!object || !path) return undefined;
  // A default is not written, so its mark goes to the block in which it could be.
  const paths = origin === 'default' ? [path, path.slice(0, -1)] : [path];
  return paths
    .map((each) => fieldPlace(text, object, each, namespace))
    .find((place) => place?.exact)?.line;
}

/** Returns the lines of a manifest that have the fields of the notes. A note's number is its position, from 1. */
export function markedLines(
  text: string,
  namespace: string,
  fields: readonly (NoteField | undefined)[],
): readonly NoteMark[] {
  const lines = fields.map((field) => field && lineOf(text, namespace, field));
  return [...new Set(lines)].flatMap((line) =>
    line
      ? { line, numbers: lines.flatMap((each, i) => (each === line ? i + 1 : [])).join(' ') }
      : [],
  );
}
