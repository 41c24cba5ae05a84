import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { clusterEdits } from '../../../clients/kubectl/apply/clusterEdits.ts';
import { writtenObjects } from '../../../clients/kubectl/apply/fieldPlace.ts';
import { editsBetween } from '../../../clients/kubectl/apply/editManifest.ts';
import type { Info } from '../../../engine/kubectl/manifest/readObjects.ts';
import type { Attempt } from '../../../course/lessons/Attempt.ts';
import { isInFolder } from '../../../course/lessons/lessonFolder.ts';
import type { Outcome } from '../../../course/lessons/runCommand.ts';
import { SolutionWrites } from '../../../course/lessons/SolutionWrites.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { activeFile, openFile, useEditor } from '../../base/stores/editorStore.ts';
import { scripted } from '../../base/stores/workStore.ts';
import type { ObjectChange } from '../../panels/editor/change/changeManifest.ts';
import { changeManifest, changeText } from '../../panels/editor/change/changeManifest.ts';
import { isPlainManifest } from '../../panels/editor/change/findObject.ts';

type Objects = Readonly<Record<string, KubeObject | undefined>>;
type Manifest = Pick<EditorFile, 'name' | 'text'>;

/** What a solution has done to the cluster. */
interface Effect {
  readonly before: Objects;
  readonly after: Objects;
  readonly writes: SolutionWrites;
  /** The objects in the manifests that it has applied. */
  readonly applied: ReadonlyMap<string, Info>;
}

/** A file as it was before a solution, and its text afterwards. */
export interface SolvedFile {
  readonly file: EditorFile;
  readonly text: string;
}

/** A lesson's steps run in `default`, whichever namespace the learner has chosen. */
function objectsOf({ text }: Manifest): readonly (readonly [string, Info])[] {
  return [...writtenObjects(text, 'default')].map(([key, { info }]) => [key, info]);
}

/** Returns the manifests in the editor: the active one, and then the newest first. */
function editorManifests(): readonly EditorFile[] {
  const state = useEditor.getState();
  return [...new Set([activeFile(state), ...state.files.toReversed()])].filter(isPlainManifest);
}

/** Returns a change for each object of a manifest that the solution has written. */
function changesIn(manifest: Manifest, effect: Effect): readonly ObjectChange[] {
  return objectsOf(manifest).flatMap(([object, info]) => {
    const applied = effect.applied.get(object);
    const fields = effect.writes.fieldsOf(info);
    const stored = effect.after[object];
    if (!stored || !(applied ?? fields)) return [];
    const commanded = fields && { fields, before: effect.before[object] };
    const edits = [
      ...(applied ? editsBetween(info.object, applied.object, []) : []),
      ...clusterEdits(applied ?? info, stored, commanded),
    ];
    return { object, edits };
  });
}

/** Writes each object into the first file that has it. If none does, one of `spares` is opened. */
function writeEffect(effect: Effect, spares: readonly Manifest[]): readonly SolvedFile[] {
  const shown = new Set<string>();
  const claim = (manifest: Manifest): readonly ObjectChange[] => {
    const changes = changesIn(manifest, effect).filter(({ object }) => !shown.has(object));
    for (const { object } of changes) shown.add(object);
    return changes;
  };
  const write = (file: EditorFile, changes: readonly ObjectChange[]): readonly SolvedFile[] => {
    const changed = changes.length > 0 && changeManifest(file, changes);
    return changed ? [{ file, text: changed.text }] : [];
  };
  const claimed = editorManifests().map((file) => [file, claim(file)] as const);
  const opened = spares.flatMap((spare) => {
    const changes = claim(spare);
    if (changes.length === 0) return [];
    openFile(spare.name, spare.text);
    return write(activeFile(useEditor.getState()), changes);
  });
  return [...opened, ...claimed.toReversed().flatMap(([file, changes]) => write(file, changes))];
}

/** Returns the files in the lesson's folder that the solution has changed itself. */
function rewrittenFiles(before: readonly EditorFile[], project?: string): readonly SolvedFile[] {
  return useEditor.getState().files.flatMap((now) => {
    const file = before.find(({ id }) => id === now.id) ?? { ...now, text: '' };
    return isInFolder(now.name, project) && file.text !== now.text ? { file, text: now.text } : [];
  });
}

/**
 * Runs the solution of a task, and then shows in the editor what it has done to the cluster. Resolves
 * to its output and to the files that have the solution.
 */
export async function solveInEditor(
  attempt: Attempt,
  index: number,
): Promise<{ outcome: Outcome; files: readonly SolvedFile[] }> {
  const { project } = attempt.lesson;
  const tasks = attempt.lesson.tasks.slice(0, index + 1);
  const read = (names: readonly string[]): Promise<readonly Manifest[]> =>
    Promise.all(names.map(async (name) => ({ name, text: await attempt.manifest(name) })));
  const steps = tasks[index]!.solution;
  const manifests = await read(
    steps.flatMap(({ apply, mayFail }) => (apply && !mayFail ? apply : [])),
  );
  // The learner may have deleted the task's file, or made it unreadable.
  const originals = await read(
    tasks.flatMap(({ open }) => (open && !isInFolder(open, project) ? open : [])),
  );
  const spares = [...manifests, ...originals.toReversed()];
  const readCluster = (): Promise<Objects> =>
    attempt.objects([...editorManifests(), ...spares].flatMap(objectsOf).map(([key]) => key));
  const filesBefore = useEditor.getState().files;
  const before = await readCluster();
  const writes = new SolutionWrites();
  const outcome = await attempt.solve(undefined, writes);
  const applied = new Map(outcome.ok ? manifests.flatMap(objectsOf) : []);
  const effect = { before, after: await readCluster(), writes, applied };
  return scripted(() => {
    const rewritten = rewrittenFiles(filesBefore, project);
    const files = [...rewritten, ...(project ? [] : writeEffect(effect, spares))];
    // The file that stays in sight is one with a change.
    const changed = files.findLast(({ file, text }) => file.text !== text);
    if (changed)
      changeText(changed.file, files.findLast(({ file }) => file.id === changed.file.id)!.text);
    return { outcome, files };
  });
}
