import { Timer } from '../../base/kit/Timer.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { askForPersistence } from '../../base/kit/storage.ts';
import { saveBeforeLeaving } from '../../base/kit/unsaved.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { isExample, storedFiles, useEditor } from '../../base/stores/editorStore.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { LECTURE_PROFILE } from '../../base/stores/lectureStore.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import { keyOfSelection } from '../../base/stores/selectedKey.ts';
import { useTerminalFiles } from '../../base/stores/terminalFiles.ts';
import { terminalHistory, useHistoryVersion } from '../../base/stores/terminalHistory.ts';
import { useView } from '../../base/stores/viewStore.ts';
import type { WorkContents } from '../../base/stores/visitStore.ts';
import { savedHues } from '../../base/stores/workloads.ts';
import type { Work } from '../../base/stores/workStore.ts';
import { NAMES_MAX, noteFileWork, useWork } from '../../base/stores/workStore.ts';
import type { FilesRow, PageStore, VisitRow } from './PageStore.ts';

declare const PACKAGE_VERSION: string;

/** Changes that follow each other faster are written together, ms. */
const PAUSE_MS = 300;
const RECOUNT_MS = 1000;

/** Returns whether the editor has a text that it did not have before. Closing a file makes nothing. */
function isWritten(now: FilesRow, before: FilesRow): boolean {
  const known = new Map([...before.files, ...(before.aside ?? [])].map((f) => [f.id, f.text]));
  return (
    now.binaries !== before.binaries ||
    now.files.some(({ id, text }) => text !== (known.get(id) ?? ''))
  );
}

/** Returns the names of the objects that the user created, or else of the files. A lesson's title replaces its objects. */
export function summaryOf({ clusters, lesson }: Work, { files, aside }: FilesRow): string {
  const { [LESSON_PROFILE]: inLesson, ...others } = clusters;
  const objects = (
    inLesson && lesson ? [lesson, ...Object.values(others)] : Object.values(clusters)
  ).flat();
  const own = (aside ?? files).filter((file) => !isExample(file)).map(({ name }) => name);
  return [...new Set(objects.length > 0 ? objects : own)].slice(0, NAMES_MAX).join(', ');
}

/** Counts what the page shows now. Returns undefined until the cluster has started. */
export function shownContents(): WorkContents | undefined {
  const { machines, pods, totals } = readCluster();
  const nodes = totals?.nodes ?? machines.length;
  if (nodes === 0) return undefined;
  return {
    nodes,
    pods:
      totals?.pods.reduce((sum, { count }) => sum + count, 0) ??
      [...pods.values()].filter(({ namespace }) => !isSystem(namespace)).length,
    files: useEditor.getState().files.length,
  };
}

/** This tab's visit. Stores its files, selection, namespaces, terminal history and work. */
export class OpenVisit {
  /** Is undefined where nothing is stored: in embeds, and if the browser forbids it. */
  static current: OpenVisit | undefined;
  readonly store: PageStore;
  id: string;
  /** See `VisitRow`. */
  isLinked: boolean;
  deletedAt: number | undefined;
  /** Copies of this visit that the browser has not stored yet. */
  readonly copies = new Set<readonly [VisitRow, FilesRow]>();
  /**
   * What the visit had before each copy that the worker has not made yet. A reload would find that
   * cluster here, and a lesson's files are stored nowhere else yet.
   */
  readonly unconfirmed = new Set<{ readonly work: Work; readonly files: FilesRow }>();
  /** Work was copied since the storage last proved to have room. */
  hasCopiedWork = false;
  readonly #failed: (error: unknown) => void;
  readonly #timer = new Timer(pageClock);
  /** Files may be large, so they are written only after a change. */
  #areFilesStored = false;
  /** The last count of the user's own cluster, which a lesson's or a lecture's may hide. */
  #contents: WorkContents | undefined;

  constructor(store: PageStore, id: string, isLinked: boolean, failed: (error: unknown) => void) {
    this.store = store;
    this.id = id;
    this.isLinked = isLinked;
    this.#failed = failed;
  }

  /**
   * Begins to record the user's changes, and to store them shortly after each. Nothing is stored
   * before the visit is `restored`, since that would overwrite what is still missing.
   */
  follow(restored: Promise<void>): void {
    const saveRestored = (): void => void restored.then(() => this.save());
    const soon = (): void => this.#timer.set(saveRestored, PAUSE_MS);
    const filesChanged = (): void => {
      this.#areFilesStored = false;
      soon();
    };
    useEditor.subscribe((s, old) => {
      if (s.files === old.files && s.binaries === old.binaries) {
        if (s.active !== old.active || s.aside !== old.aside) filesChanged();
        return;
      }
      if (isWritten(s, old)) noteFileWork();
      filesChanged();
    });
    useTerminalFiles.subscribe(filesChanged);
    useView.subscribe((v, old) => v.selected !== old.selected && soon());
    // Pods can come and go without a pause, so they have a timer that never delays the user's changes.
    const recount = new Timer(pageClock);
    useCluster.subscribe((now, old) => {
      if (now.podsOn !== old.podsOn) recount.set(saveRestored, RECOUNT_MS);
    });
    for (const store of [useContextOf, useHistoryVersion, useWork]) store.subscribe(soon);
    useWork.subscribe(({ at }, old) => at > old.at && void askForPersistence());
    saveBeforeLeaving(saveRestored);
    // Desktop Safari drops what is written as late as that.
    window.addEventListener('beforeunload', saveRestored);
    soon();
  }

  /** Returns the page's files as they are now. */
  files(): FilesRow {
    const { binaries, aside } = useEditor.getState();
    return { ...storedFiles(), binaries, aside, terminal: useTerminalFiles.getState() };
  }

  /** Returns the visit as it is now. */
  row(): VisitRow {
    const work = useWork.getState();
    const { profile } = useContextOf.getState();
    if (profile !== LESSON_PROFILE && profile !== LECTURE_PROFILE) this.#contents = shownContents();
    return {
      id: this.id,
      at: Date.now(),
      release: PACKAGE_VERSION,
      touched: work.at > 0,
      deletedAt: this.deletedAt,
      work,
      summary: summaryOf(work, this.files()),
      contents: this.#contents,
      isLinked: this.isLinked,
      selected: keyOfSelection(useView.getState().selected),
      history: [...terminalHistory],
      namespaces: useContextOf.getState().namespaces,
      hues: savedHues(),
    };
  }

  /** Stores everything under another id from now on. */
  moveTo(id: string): void {
    this.id = id;
    this.#areFilesStored = false;
  }

  /** Stores everything now. Resolves to whether the browser took it. */
  async save(): Promise<boolean> {
    this.#timer.clear();
    const copies = [...this.copies];
    const [before] = this.unconfirmed;
    const row = { ...this.row(), ...(before?.work.at && { touched: true, work: before.work }) };
    const lessonFiles = before?.files.aside && before.files;
    const own = [row, lessonFiles ?? (this.#areFilesStored ? undefined : this.files())] as const;
    this.#areFilesStored = !lessonFiles;
    try {
      // One transaction: this visit may count as watched only once the copy has its work.
      await this.store.write([...copies, own]);
      for (const copy of copies) this.copies.delete(copy);
      return true;
    } catch (error) {
      this.#areFilesStored = false;
      this.#failed(error);
      return false;
    }
  }
}
