import { documentsOf } from '../../../base/documents/documents.ts';
import { contentOf } from '../../../base/documents/kinds.ts';

/** Returns the text of the draft that was edited or presented last. */
export function storedDraft(): string | undefined {
  return contentOf(documentsOf('draft').at(-1));
}
