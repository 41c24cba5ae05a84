import { AREA, Disk } from '../../../engine/runtime/files/Disk.ts';
import type { FileNode } from '../../../engine/shell/FileSystem.ts';
import type { SavedState } from '../../../engine/sim/state.ts';
import { loaded } from './addDiskAndServers.ts';

/** Releases up to 1.3.0 wrote to a Pod's volume where the image declares its own, which would now cover those files. */
export function keepFilesVisible(program: string, part: string, state: SavedState): SavedState {
  if (program !== 'containerd' || part !== 'containerd') return state;
  const entries = loaded<FileNode | null>(state['disk']);
  const disk = new Disk(entries);
  for (const key of entries.keys()) {
    const node = entries.get(key);
    if (node?.kind === 'directory' && !key.startsWith(AREA.layer) && disk.hasBelow(key))
      entries.set(key, { ...node, staysVisible: true });
  }
  return { ...state, disk: entries.snap() };
}
