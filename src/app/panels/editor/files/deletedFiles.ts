import { eraseFromTrash, keepInTrash } from '../../../base/documents/documents.ts';
import type { RemovalReason, SavedDocument } from '../../../base/documents/SavedDocument.ts';
import { can } from '../../../base/stores/permissions.ts';
import { useVisit } from '../../../base/stores/visitStore.ts';
import { NAMES_MAX } from '../../../base/stores/workStore.ts';
import { foldersAbove } from './fileRows.ts';

/** Returns the title of an entry in the trash: the file, the folder of all files, or the first names. */
function titleOf(names: readonly string[]): string {
  const folder = foldersAbove(names[0]!).findLast((one) =>
    names.every((name) => name.startsWith(one)),
  );
  if (names.length > 1 && folder) return folder;
  return names.slice(0, NAMES_MAX).join(', ') + (names.length > NAMES_MAX ? ', …' : '');
}

/** Puts files in the trash as one entry, unless all of them are empty. An embed stores nothing. */
export function keepCopy(
  contents: readonly (readonly [name: string, content: string])[],
  reason: RemovalReason,
): SavedDocument | undefined {
  if (contents.every(([, content]) => content === '') || !can('saveWork')) return undefined;
  const files = contents.map(([name, content]) => ({ name, content }));
  return keepInTrash({ kind: 'file', name: titleOf(files.map(({ name }) => name)), files }, reason);
}

/** Takes a copy out of the trash after an Undo, once the files are stored with the visit again. */
export async function forgetCopy(copy: SavedDocument | undefined): Promise<void> {
  if (copy && (await useVisit.getState().save())) await eraseFromTrash([copy.id]);
}
