import type { TimeNote } from '../../../../protocol/timeNotes.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { showField } from '../../../panels/editor/text/showField.ts';

/** Shows the field of a note in the editor. */
export function showNote({ field }: TimeNote): void {
  if (field?.object && field.path) showField(field.object, field.path).catch(reportFailure);
}
