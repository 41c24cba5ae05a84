import { useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { can } from '../../../base/stores/permissions.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { fileNames, unusedName } from '../opening/fileContents.ts';
import { covers, foldersAbove, foundRows, treeRows } from './fileRows.ts';
import type { Cursor } from './FileTree.tsx';
import type { RowAction } from './FileTreeRow.tsx';
import type { Naming } from './NameForm.tsx';
import { deletePath, showFile } from '../opening/putFiles.ts';

/** A list of no more files than this begins with all of its folders expanded. */
const EXPANDED_MAX = 20;

/** Returns the state of the file list, and what changes it. Opening a file closes the list. */
export function useFileList(onClose: () => void) {
  const names = useEditor(useShallow(fileNames));
  const front = useEditor((s) => activeFile(s).name);
  const [search, setSearch] = useState('');
  const [cursor, setCursor] = useState<Cursor>({ path: front, takesFocus: true });
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(
    () => new Set((names.length > EXPANDED_MAX ? [front] : names).flatMap(foldersAbove)),
  );
  const [naming, setNaming] = useState<Naming>();
  const [deleted, setDeleted] = useState<readonly { path: string; undo: () => void }[]>([]);
  const rows = useMemo(
    () => (search.trim() === '' ? treeRows(names, expanded) : foundRows(names, search)),
    [names, expanded, search],
  );
  const moveTo = (path: string): void => setCursor({ path, takesFocus: true });
  const find = (text: string): void => {
    setSearch(text);
    setCursor({ path: '', takesFocus: false });
  };
  const reveal = (path: string): void => {
    setNaming(undefined);
    setExpanded(new Set([...expanded, ...foldersAbove(path)]));
    moveTo(path);
  };
  const open = (path: string): void => {
    if (path.endsWith('/')) {
      const toggled = new Set(expanded);
      setExpanded(toggled.delete(path) ? toggled : toggled.add(path));
    } else {
      showFile(path);
      onClose();
    }
  };
  const remove = (path: string): void => {
    const at = rows.findIndex((row) => row.path === path);
    setNaming(undefined);
    setDeleted([...deleted, { path, undo: deletePath(path) }]);
    moveTo((rows.slice(at).find((row) => !covers(path, row.path)) ?? rows[at - 1])?.path ?? '');
  };
  const act = (action: RowAction, path: string): void => {
    setCursor({ path, takesFocus: false });
    if (action === 'open') return open(path);
    // An embed has no trash, so its list only switches between files.
    if (!can('saveWork')) return;
    if (action === 'delete') remove(path);
    else if (action === 'rename') setNaming({ action, path });
    else setNaming({ action: 'newFile', path: unusedName(`${path}new.yaml`) });
  };
  const last = deleted.at(-1);
  const undo = (): void => {
    last!.undo();
    setDeleted(deleted.slice(0, -1));
    reveal(last!.path);
  };
  const tree = { rows, expanded, cursor, onMove: moveTo, onAction: act };
  return { tree, names, search, find, naming, setNaming, reveal, deleted: last?.path, undo };
}
