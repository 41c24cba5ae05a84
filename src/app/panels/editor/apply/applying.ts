import { create } from 'zustand';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { whileSending } from '../../../base/session/fileReads.ts';
import { session } from '../../../base/session/session.ts';
import { director } from '../../../base/stores/Director.ts';
import { showNow } from '../../../base/stores/draftStore.ts';
import type { EditorFile, Verdict } from '../../../base/stores/editorStore.ts';
import {
  activeFile,
  dropVerdicts,
  setApplied,
  setVerdicts,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { showRejection } from '../../../base/stores/rejections.ts';
import { leaveReplay } from '../../../base/stores/replay.ts';
import { projectFolder } from '../files/projectFolder.ts';
import { awaitedNames, awaitedTexts, untilFilesSettle } from '../opening/awaitedFiles.ts';
import { applyCommand } from './applyCommand.ts';
import { whileAsked } from './askedApplies.ts';
import { clearCommandNote } from './commandNote.ts';
import { closeNotesForApply, setFilesNotes } from '../files/filesNotes.ts';
import {
  isComposeFile,
  isKustomization,
  isManifest,
} from '../../../../clients/kubectl/manifest/isManifest.ts';
import { saveActive } from '../files/saving.ts';

/** The progress of an Apply: the results so far and the number of documents. */
export interface ApplyProgress {
  readonly verdicts: readonly Verdict[];
  readonly done: number;
  readonly documents: number;
}

/** The progress of a running or stopped Apply of many documents. */
export type Progress = Pick<ApplyProgress, 'done' | 'documents'> & { readonly stopped: boolean };

interface Applying {
  /** A response is outstanding. */
  readonly pending: boolean;
  readonly progress: Progress | undefined;
  /** The key of the object whose deletion it waits for, or ''. */
  readonly deleting: string;
  /** The name of the webhook whose answer it waits for, or ''. */
  readonly webhook: string;
  /** The text with which each file was last applied, and the file that was applied last. */
  readonly sent: Readonly<Record<number, string | undefined>>;
  readonly last: EditorFile | undefined;
}

export const useApplying = create<Applying>(() => ({
  pending: false,
  progress: undefined,
  deleting: '',
  webhook: '',
  sent: {},
  last: undefined,
}));

let running: AbortController | undefined;

/** Stops the Apply in progress; objects already applied remain. */
export function stopApplying(): void {
  running?.abort();
  useApplying.setState(({ progress }) => ({
    pending: false,
    progress: progress && { ...progress, stopped: true },
  }));
}

/** Records the object that must be gone before the Apply can go on; '' once the wait is over. */
export function awaitDeletion(deleting: string): void {
  useApplying.setState({ deleting });
}

/** Records the webhook that must answer before the Apply can go on; '' once the wait is over. */
export function awaitWebhook(webhook: string): void {
  if (webhook !== useApplying.getState().webhook) useApplying.setState({ webhook });
}

/** Asks before the page unloads in the middle of an Apply, whose remaining objects would not be created. */
export function guardApplies(): void {
  window.addEventListener('beforeunload', (event) => {
    if (useApplying.getState().pending) event.preventDefault();
  });
}

/** When each file's last Apply began, µs of the cluster's time. */
const begunAt = new Map<number, number>();

/** Drops the results of every Apply that began after the last change that Undo has left. */
async function dropUndone(): Promise<void> {
  clearCommandNote();
  setFilesNotes({ applied: undefined });
  const changedAt = await session.order({ ask: 'lastChange' });
  dropVerdicts((id) => (begunAt.get(id) ?? -1) < changedAt);
  setApplied('');
  if (!useApplying.getState().pending) useApplying.setState({ progress: undefined });
}

usePlayback.subscribe((now, was) => {
  if (now.undone && !was.undone) dropUndone().catch(reportFailure);
  // A seek cancels the open request, and further documents would begin a branch in the past.
  if (now.seeking !== 0 && was.seeking === 0 && useApplying.getState().pending) stopApplying();
});

/** Records that the Apply of a file begins. */
export function markSent({ id, text }: EditorFile): void {
  markApplied(id, text);
  begunAt.set(id, session.now);
  setVerdicts(id, []);
}

function isAnotherRunning(text: string): boolean {
  const { pending, deleting, last } = useApplying.getState();
  return pending && !deleting && last?.text !== text && usePlayback.getState().playing;
}

/**
 * Lets the Apply in progress send its remaining objects without captions, so that none is lost. One
 * that waits for a deletion is not awaited, because only the next change may let that finish.
 */
export async function finishApplying(): Promise<void> {
  if (useApplying.getState().deleting) return;
  const release = director.hurry();
  await new Promise<void>((resolve) => {
    const stop = useApplying.subscribe(({ pending, deleting }) => {
      if (pending && !deleting) return;
      stop();
      release();
      resolve();
    });
  });
}

/** Ends the Apply in progress and begins that of `last`. Returns the signal that stops it. */
function begin(last: EditorFile): AbortSignal {
  running?.abort();
  running = new AbortController();
  showNow();
  leaveReplay();
  session.separate();
  useApplying.setState({ pending: true, progress: undefined, last });
  clearCommandNote();
  closeNotesForApply();
  return running.signal;
}

function end(signal: AbortSignal): void {
  if (!signal.aborted) useApplying.setState({ pending: false, progress: undefined });
}

function showFailure(
  { id, text }: EditorFile,
  error: unknown,
  kept: readonly Verdict[] = [],
): void {
  const message = error instanceof Error ? error.message : String(error);
  setVerdicts(id, [{ ok: false, line: 1, verb: 'failed', message, text }, ...kept]);
}

/**
 * Runs the Apply of several files, whose manifests together are `text`, as one change for Undo.
 * Resolves to undefined if it was stopped or has failed.
 */
export async function applySeveral<T>(
  text: string,
  work: (signal: AbortSignal, onProgress: (done: number, documents: number) => void) => Promise<T>,
): Promise<T | undefined> {
  const file = activeFile(useEditor.getState());
  const last = { ...file, text };
  while (isAnotherRunning(text)) await finishApplying();
  const signal = begin(last);
  const onProgress = (done: number, documents: number): void => {
    if (!signal.aborted) useApplying.setState({ progress: { done, documents, stopped: false } });
  };
  try {
    return await session.together(() => work(signal, onProgress));
  } catch (error) {
    if (!signal.aborted) showFailure(file, error);
    return undefined;
  } finally {
    end(signal);
  }
}

/** Applies every manifest and kustomization of the editor, or the folder of a writing lesson. */
export function applyAllFiles(): Promise<void> {
  return whileAsked(async () => {
    const code = await fetchClicked(() => import('../files/applyAll.ts'));
    await untilFilesSettle();
    await (projectFolder() ? code?.applyProject() : code?.applyAll());
  });
}

/** Work that precedes an Apply in the same action. Its error is shown as the result. */
export type Preparation = (signal: AbortSignal) => Promise<void>;

/**
 * Applies the active file, or `only` the object with this key, and stores the results with the file.
 * Resolves to whether all was accepted. A kustomization is built first. A Compose file is only
 * converted, and any other file only saved. The errors in `kept` stay among the results.
 * A writing lesson applies its folder in place of the active file.
 */
export function applyActive(
  prepare?: Preparation,
  only?: string,
  kept: readonly Verdict[] = [],
): Promise<boolean> {
  return whileAsked(() => applyShown(prepare, only, kept));
}

async function applyShown(
  prepare: Preparation | undefined,
  only: string | undefined,
  kept: readonly Verdict[],
): Promise<boolean> {
  if (awaitedTexts.isOpen) await awaitedTexts.ended();
  if (projectFolder() && only === undefined)
    return (
      (await fetchClicked(() => import('../files/applyAll.ts')))?.applyProject(prepare) ?? false
    );
  if (isComposeFile(activeFile(useEditor.getState()))) {
    (await fetchClicked(() => import('../compose/converting.ts')))?.convertActive();
    return false;
  }
  const last = { ...activeFile(useEditor.getState()) };
  if (isKustomization(last.name)) {
    const code = await fetchClicked(() => import('../files/applyAll.ts'));
    return code?.applyKustomization(last.name, prepare) ?? false;
  }
  if (!isManifest(last)) {
    saveActive();
    return false;
  }
  const { id, text } = last;
  while (isAnotherRunning(text)) await finishApplying();
  const signal = begin(last);
  markSent(last);
  if (kept.length > 0) setVerdicts(id, kept);
  const onProgress = ({ verdicts, done, documents }: ApplyProgress): void => {
    if (signal.aborted) return;
    setVerdicts(id, [...verdicts, ...kept]);
    if (documents > 1) useApplying.setState({ progress: { done, documents, stopped: false } });
  };
  try {
    const code = await fetchClicked(() => import('./applyManifest.ts'));
    if (!code) return false;
    await awaitedNames.ended();
    const { name } = useEditor.getState().files.find((file) => file.id === id) ?? last;
    const apply = () =>
      whileSending(applyCommand(name), [name], () =>
        code.applyManifest(text, onProgress, signal, only),
      );
    const { verdicts, subject } = await (prepare
      ? session.together(() => prepare(signal).then(apply))
      : apply());
    setVerdicts(id, [...verdicts, ...kept]);
    setApplied(subject);
    const error = verdicts.find((v) => !v.ok);
    const isStillShown = activeFile(useEditor.getState()).text === text;
    if (error && isStillShown) showRejection({ file: name, ...error }, false);
    return !error;
  } catch (error) {
    if (!signal.aborted) showFailure(last, error, kept);
    return false;
  } finally {
    end(signal);
  }
}

/** Records the text with which a file counts as applied; undefined if it never was. */
export function markApplied(id: number, text: string | undefined): void {
  useApplying.setState(({ sent }) => ({ sent: { ...sent, [id]: text } }));
}
