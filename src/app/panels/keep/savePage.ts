import { Timer } from '../../base/kit/Timer.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { reportStorage, storageProblemOf } from '../../base/kit/storage.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { filesAreKept, useEditor } from '../../base/stores/editorStore.ts';
import { hasCommands } from '../../base/stores/hasCommands.ts';
import { keyOfSelection } from '../../base/stores/selectedKey.ts';
import { terminalHistory, useHistoryVersion } from '../../base/stores/terminalHistory.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { saveVisitWith } from '../../base/stores/visitStore.ts';
import type { FilesRow, PageStore, VisitRow } from './PageStore.ts';

/** Changes that follow each other faster are written together, ms. */
const PAUSE_MS = 300;

/** Starts persisting a visit's files, selection, namespaces and terminal history. */
export function savePage(store: PageStore, id: string, touchedBefore: boolean): void {
  let touched = touchedBefore;
  let files: FilesRow | undefined;
  const timer = new Timer(pageClock);
  const save = async (): Promise<void> => {
    timer.clear();
    const row: VisitRow = {
      id,
      at: Date.now(),
      touched,
      selected: keyOfSelection(useView.getState().selected),
      history: [...terminalHistory],
      namespaces: useContextOf.getState().namespaces,
    };
    const changed = files;
    files = undefined;
    await store.write(row, changed).catch((error: unknown) => {
      files ??= changed;
      reportStorage(storageProblemOf(error));
    });
  };
  const soon = (): void => {
    timer.set(() => void save(), PAUSE_MS);
  };
  filesAreKept();
  useEditor.subscribe((s, old) => {
    if (s.files === old.files && s.active === old.active && s.binaries === old.binaries) return;
    files = { files: s.files, active: s.active, binaries: s.binaries, aside: s.aside };
    touched = true;
    soon();
  });
  useView.subscribe((v, old) => v.selected !== old.selected && soon());
  useContextOf.subscribe(soon);
  useHistoryVersion.subscribe(soon);
  useCluster.subscribe((c, old) => {
    if (c.past === old.past || touched || !hasCommands(c)) return;
    touched = true;
    soon();
  });
  // The last chance before the page unloads.
  document.addEventListener('visibilitychange', () => document.hidden && void save());
  saveVisitWith(save);
  soon();
}
