import { kindAndName } from '../../../protocol/keys.ts';
import type { Finding } from '../../../protocol/problems.ts';
import type { Verdict } from './editorStore.ts';
import { activateFile, revealLine, showEditor, useEditor } from './editorStore.ts';

/** An error of an Apply, with the name of the file that has its line. */
export type Rejection = Verdict & { readonly file: string };

type Results = Pick<ReturnType<typeof useEditor.getState>, 'files' | 'verdicts'>;

function verdictsIn({ files, verdicts }: Results): readonly Rejection[] {
  return files.flatMap(({ id, name }) =>
    (verdicts[id] ?? []).map((verdict) => ({ file: name, ...verdict })),
  );
}

/** Returns the errors of each file's last Apply. An object's first error has the verb `failed`. */
export function rejectionsIn(results: Results): readonly Rejection[] {
  return verdictsIn(results).filter(({ ok }) => !ok);
}

/** Calls back whenever errors have been removed. Returns a function that unsubscribes. */
export function onFewerRejections(listener: () => void): () => void {
  return useEditor.subscribe((now, was) => {
    if (now.verdicts !== was.verdicts && rejectionsIn(now).length < rejectionsIn(was).length)
      listener();
  });
}

/** Returns the current errors to a component. */
export function useRejections(): readonly Rejection[] {
  const files = useEditor((state) => state.files);
  return rejectionsIn({ files, verdicts: useEditor((state) => state.verdicts) });
}

/** Returns the API server's warnings from each file's last Apply to a component. */
export function useWarnings(): readonly Rejection[] {
  const files = useEditor((state) => state.files);
  const all = verdictsIn({ files, verdicts: useEditor((state) => state.verdicts) });
  return all.filter(({ ok, verb }) => ok && !verb);
}

/** Returns the caption that names the first of some errors. Only the editor knows its line, which advice and edits move. */
export function rejectionCaption(rejections: readonly Rejection[]) {
  const { file, rejected, recreate } = rejections[0]!;
  const total = rejections.filter(({ verb }) => verb === 'failed').length;
  const single = recreate ? 'change' : rejected ? 'object' : 'document';
  const sort = total > 1 ? 'several' : single;
  const params = { object: kindAndName(rejected ?? ''), file, total };
  return { caption: `editor:rejected.${sort}`, params } as const;
}

/** Shows the file of an error, and scrolls to its line. */
export function showRejection({ file: name, line }: Rejection, focus: boolean): void {
  const file = useEditor.getState().files.find((other) => other.name === name);
  if (!file) return;
  showEditor();
  activateFile(file.id);
  revealLine(line, 1, focus);
}

/** Returns whether one of the current errors causes a problem. */
export function isCausedByRejection(problem: Finding): boolean {
  return rejectionsIn(useEditor.getState()).some(({ causes }) => causes?.(problem));
}
