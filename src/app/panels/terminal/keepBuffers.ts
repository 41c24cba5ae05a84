import type { Storable } from '../../../clients/terminal/Storable.ts';
import type { UnsavedBuffer } from '../../base/stores/terminalFiles.ts';
import { keepInVisit } from '../../base/stores/terminalFiles.ts';

/**
 * Stores the unsaved texts of the terminals' editors with the visit, since some browsers unload a page without
 * asking. `recover` gets those that an earlier page left. Returns the function to call when they may have changed.
 */
export function keepBuffers(
  read: () => readonly UnsavedBuffer[],
  recover: (left: readonly UnsavedBuffer[]) => void,
): () => void {
  let known = '[]';
  const update = (): void => {
    const buffers = JSON.stringify(read());
    if (buffers === known) return;
    known = buffers;
    storable.onChange?.();
  };
  const storable: Storable<readonly UnsavedBuffer[]> = {
    onChange: undefined,
    save: read,
    load(left) {
      known = JSON.stringify(left);
      // The visit is in the middle of being restored.
      queueMicrotask(() => {
        recover(left);
        update();
      });
    },
  };
  keepInVisit('buffers', storable);
  return update;
}
