import { create } from 'zustand';
import { settingNotes } from '../../../../help/errors/settingNotes.ts';
import type { FieldNote } from '../../../../protocol/problems.ts';
import { repeatAsking } from '../../../base/session/repeatAsking.ts';
import { endedLine } from '../../../base/session/scriptJournal.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { isExample, useEditor } from '../../../base/stores/editorStore.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { setLeftovers, useEarlierTexts } from '../../../base/stores/leftoverStore.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import type { Rejection } from '../../../base/stores/rejections.ts';
import { rejectionsIn } from '../../../base/stores/rejections.ts';
import { dropResolved } from '../change/dropResolved.ts';
import { appliedKeys, isPlainManifest } from '../change/findObject.ts';
import { isInProject } from '../files/projectFolder.ts';
import { useCaret } from '../text/caret.ts';
import { ALL_APPLIED, setUnapplied, useUnapplied } from '../text/unapplied.ts';
import type { FileDocument } from './fileDocuments.ts';
import { fileDocuments, TEXT_MAX } from './fileDocuments.ts';
import { isStillThere, keysInNoFile, noteOrigins } from './leftovers.ts';
import type { StoredByKey } from './storedNow.ts';
import { storedNow } from './storedNow.ts';
import { isUnapplied, unappliedLines } from './unappliedLines.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { Timer } from '../../../base/kit/Timer.ts';

/** The key, and then the diagnostics, are painted first. */
const DELAY_MS = 120;

const APART_MS = 300;

/** The keys that the editor's manifests have and the cluster lacks. */
export const useAbsentKeys = create<readonly string[]>(() => []);

/** The notes on the variables that the active file has applied. They outlast its draft. */
export const useAppliedNotes = create<readonly FieldNote[]>(() => []);

/** Returns the files, with the line that is being typed as it was before. */
export function settledFiles(): readonly EditorFile[] {
  const { files, active } = useEditor.getState();
  const { settled: text } = useCaret.getState();
  return files.map((file) => (file.id === active && text !== undefined ? { ...file, text } : file));
}

/** Reads as many manifests as is cheap: the active one, then those that have a tab. */
export function readManifests(files: readonly EditorFile[], namespace: string) {
  const { active } = useEditor.getState();
  const rank = ({ id, isClosed }: EditorFile): number => (id === active ? 0 : isClosed ? 2 : 1);
  let room = TEXT_MAX;
  return files
    .toSorted((one, other) => rank(one) - rank(other))
    .filter(
      (file) =>
        file.text.length <= room && isPlainManifest(file) && (room -= file.text.length) >= 0,
    )
    .map((file) => ({ file, documents: fileDocuments(file.text, namespace) }));
}

async function compare() {
  const { active } = useEditor.getState();
  const namespace = namespaceOf(useContextOf.getState());
  const files = settledFiles();
  const manifests = readManifests(files, namespace);
  const written = manifests.flatMap(({ documents }) =>
    documents.flatMap(({ objects }) => objects.map(({ key }) => key)),
  );
  const applied = manifests.flatMap(({ file }) => appliedKeys(file));
  const keys = new Set([...written, ...applied, ...keysInNoFile(files, manifests)]);
  return { active, files, manifests, written, stored: await storedNow([...keys]) };
}

/** A document that has been edited since may be correct by now. */
function notesOnApplied(documents: readonly FileDocument[], stored: StoredByKey) {
  const keysOf = (some: readonly FileDocument[]) =>
    new Set(some.flatMap(({ objects }) => objects.map(({ key }) => key)));
  const applied = keysOf(documents.filter((one) => !isUnapplied(one, stored)));
  const read = Object.entries(stored).filter(
    ([key]) => applied.has(key) || /^(?:Service|ConfigMap|Secret)\//.test(key),
  );
  return settingNotes(new Map(read)).filter(({ object }) => applied.has(object));
}

function show(found: Awaited<ReturnType<typeof compare>>): void {
  const { active, files, manifests, written, stored } = found;
  for (const { file, documents } of manifests) noteOrigins(file, documents, stored);
  if (active !== useEditor.getState().active) return;
  setLeftovers(keysInNoFile(files, manifests).filter((key) => isStillThere(key, stored)));
  const absent = written.filter((key) => !stored[key]);
  if (!equalJson(absent, useAbsentKeys.getState())) useAbsentKeys.setState(absent, true);
  const notes = notesOnApplied(
    manifests.find(({ file }) => file.id === active)?.documents ?? [],
    stored,
  );
  if (!equalJson(notes, useAppliedNotes.getState())) useAppliedNotes.setState(notes, true);
  const unapplied = manifests.filter(
    ({ file, documents }) => !isExample(file) && documents.some((one) => isUnapplied(one, stored)),
  );
  // The terminal checks errors again only after its own applies, not after a lesson's or a deletion.
  const isResolved = ({ file: name, recreate }: Rejection): boolean =>
    (recreate !== undefined && absent.includes(recreate.object)) ||
    (isInProject(name) && !unapplied.some(({ file }) => file.name === name));
  if (rejectionsIn(useEditor.getState()).some(isResolved)) dropResolved().catch(reportFailure);
  const shown = unapplied.find(({ file }) => file.id === active)?.documents ?? [];
  setUnapplied({
    files: unapplied.map(({ file }) => file.id),
    lines: shown.flatMap((document) => unappliedLines(document, stored)),
  });
}

/** Compares the files with the cluster: what is not applied yet, and what has left its file. Returns how to stop. */
export function followFiles(): () => void {
  const asking = repeatAsking(compare, show, { restMs: APART_MS });
  const timer = new Timer(pageClock);
  const refresh = (): void => void (timer.running || timer.set(asking.refreshSoon, DELAY_MS));
  const stops = [
    asking.stop,
    () => timer.clear(),
    useCaret.subscribe(({ settled }, was) => settled === was.settled || refresh()),
    useEditor.subscribe(({ files, active, verdicts }, was) => {
      if (active !== was.active) setUnapplied({ ...useUnapplied.getState(), lines: [] });
      const isEdited = files !== was.files && useCaret.getState().settled === undefined;
      if (isEdited || active !== was.active || verdicts !== was.verdicts) refresh();
    }),
    useCluster.subscribe(({ epoch, objects, pods }, was) => {
      if (epoch !== was.epoch || objects !== was.objects || pods !== was.pods) refresh();
    }),
    useApplication.subscribe(({ action }, was) => action === was.action || refresh()),
    useEarlierTexts.subscribe(refresh),
    endedLine.subscribe(refresh),
    useContextOf.subscribe(refresh),
  ];
  return () => {
    for (const stop of stops) stop();
    setUnapplied(ALL_APPLIED);
    setLeftovers([]);
    useAppliedNotes.setState([], true);
  };
}
