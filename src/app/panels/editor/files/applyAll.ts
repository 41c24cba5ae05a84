import { readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';
import { whileSending } from '../../../base/session/fileReads.ts';
import type { Verdict } from '../../../base/stores/editorStore.ts';
import {
  activateFileNamed,
  activeFile,
  setApplied,
  setVerdicts,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { showRejection } from '../../../base/stores/rejections.ts';
import { applyCommand } from '../apply/applyCommand.ts';
import type { Preparation } from '../apply/applying.ts';
import { applySeveral, markSent } from '../apply/applying.ts';
import { appliedOf, sendManifest } from '../apply/applyManifest.ts';
import { captionRefusal } from '../apply/captionRefusal.ts';
import { allContents } from '../opening/fileContents.ts';
import { withStoryOf } from '../apply/storyOfApply.ts';
import { subjectOf } from '../apply/subjectOf.ts';
import type { Contents } from './buildKustomization.ts';
import { placeInSources } from './buildKustomization.ts';
import { setFilesNotes } from './filesNotes.ts';
import type { ApplyStep } from './planApply.ts';
import { kustomizeStep, planApply } from './planApply.ts';
import { appliedWith } from './projectFolder.ts';

type Send = (text: string) => ReturnType<typeof sendManifest>;

/** Applies one step, and returns its results with the file of each. */
async function applyStep(
  step: ApplyStep,
  contents: Contents,
  send: Send,
): Promise<readonly Verdict[]> {
  const { name, text, build, error } = step;
  if (error) return [{ ok: false, verb: 'failed', ...error }];
  const results = await send(text);
  if (!build || results.length === 0)
    return appliedOf(results, text).verdicts.map((verdict) => ({ ...verdict, file: name }));
  // Columns are those of the built text, and Delete and create again needs a manifest in front.
  return results.flatMap((result) =>
    appliedOf([result], text).verdicts.map(({ recreate: _text, column: _column, ...verdict }) => ({
      ...verdict,
      ...(verdict.ok
        ? { file: name, line: 1 }
        : placeInSources(build, { key: result.key, line: verdict.line }, contents)),
    })),
  );
}

/** Applies the steps as one change for Undo. Resolves to undefined if the user stops it. */
async function applySteps(
  steps: readonly ApplyStep[],
  contents: Contents,
  prepare?: Preparation,
): Promise<readonly Verdict[] | undefined> {
  const { files } = useEditor.getState();
  const whole = steps.map(({ text }) => text).join('\n---\n');
  return applySeveral(whole, async (signal, onProgress) => {
    await prepare?.(signal);
    const root = usePlayback.getState().story?.root;
    const all: Verdict[] = [];
    let done = 0;
    await withStoryOf(whole, async (documents) => {
      const onResult = (): void => onProgress(++done, documents);
      for (const step of steps) {
        const file = files.find(({ name }) => name === step.name);
        if (file) markSent(file);
        const verdicts = await applyStep(step, contents, (text) =>
          whileSending(applyCommand(step.name), step.build?.sources ?? [step.name], () =>
            sendManifest(text, documents, { signal, onResult }),
          ),
        );
        all.push(...verdicts);
        const own = verdicts.map(({ file: at = step.name, ...rest }) => ({
          ...rest,
          text: files.find(({ name }) => name === at)?.text,
          ...(at !== step.name && { file: at }),
        }));
        if (file) setVerdicts(file.id, own);
      }
    });
    setApplied(subjectOf(all.flatMap(({ object }) => object ?? [])));
    if (signal.aborted) return all;
    const error = all.find(({ ok }) => !ok);
    // A kustomization stays active, because its sources must not be applied by themselves.
    if (error?.file !== undefined && steps.some(({ name }) => name === error.file))
      showRejection({ ...error, file: error.file }, false);
    captionRefusal(all, root);
    return all;
  });
}

/** Runs `kubectl apply -k` for the kustomization with this name. Resolves to whether all was accepted. */
export async function applyKustomization(name: string, prepare?: Preparation): Promise<boolean> {
  const contents = allContents();
  const verdicts = await applySteps([kustomizeStep(name, contents)], contents, prepare);
  return verdicts?.every(({ ok }) => ok) ?? false;
}

/** Runs `kubectl apply -f` on the folder of a writing lesson. Resolves to whether all was accepted. */
export async function applyProject(prepare?: Preparation): Promise<boolean> {
  const front = activeFile(useEditor.getState());
  const files = appliedWith(front, useEditor.getState().files);
  const written = files.filter(({ text }) => readManifest(text).length > 0);
  for (const file of files) markSent(file);
  // kubectl minds a blank file only if no other has an object.
  const steps = written.length > 0 ? written : [{ name: (files[0] ?? front).name, text: '' }];
  const verdicts = await applySteps(steps, allContents(), prepare);
  return verdicts?.every(({ ok }) => ok) ?? false;
}

/** Applies every manifest and kustomization of the editor, and shows the summary. */
export async function applyAll(): Promise<void> {
  const contents = allContents();
  const front = activeFile(useEditor.getState()).name;
  const { steps, skipped } = planApply(contents, front);
  // Only a file that is applied has the row with the progress and Stop.
  if (steps[0] && !steps.some(({ name }) => name === front)) activateFileNamed(steps[0].name);
  const verdicts = steps.length > 0 ? await applySteps(steps, contents) : [];
  if (verdicts) setFilesNotes({ applied: { verdicts, skipped } });
}
