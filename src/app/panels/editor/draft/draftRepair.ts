import { editManifest, inOwnOrder } from '../../../../clients/kubectl/apply/editManifest.ts';
import { newDocument } from '../../../../clients/kubectl/apply/rewriteDocument.ts';
import type { Finding, Remedy, Worded } from '../../../../protocol/problems.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { addDocument } from '../change/changeManifest.ts';
import type { Repair } from '../diagnostics/Diagnostic.ts';
import type { DraftDetails } from './draftDetails.ts';
import { documentWith, fileDocuments } from './fileDocuments.ts';

type Edit = Extract<Remedy, { do: 'edit' }>;

/** Edits one document alone, because another may be unreadable. */
function edited(text: string, { object, edits }: Edit, { input, run }: DraftDetails) {
  const document = documentWith(fileDocuments(text, input.namespace), object);
  const written = document?.objects.find(({ key }) => key === object)?.info?.object;
  const stored = run.applied.find(({ key }) => key === object)?.after ?? written;
  const own = written && inOwnOrder(edits, stored, written);
  const changed = document && own && editManifest(document.text, object, own, input.namespace);
  if (!changed) return undefined;
  const { startLine, endLine } = document;
  const lines = text.split(/\r?\n/);
  const part = lines.slice(startLine - 1, endLine).join('\n');
  // A JSON object can share a line with its neighbor.
  const replaced = part.replace(document.text.trimEnd(), () => changed.trimEnd());
  return [...lines.slice(0, startLine - 1), ...replaced.split('\n'), ...lines.slice(endLine)].join(
    text.includes('\r\n') ? '\r\n' : '\n',
  );
}

/** The button stays until the next draft, so it may be pressed twice. */
function addOnce(file: EditorFile, document: string): void {
  if (!file.text.replaceAll('\r', '').includes(document.trim())) addDocument(file, document);
}

/**
 * Returns the repair of a draft's problem: an edit of one of its files, or a command that the user still has to run.
 * The other remedies look into Pods that do not exist, or would change another file and so end this draft.
 */
export function draftRepair(
  problem: Finding,
  details: DraftDetails,
  { t, language }: { readonly t: Translate<'draft'>; readonly language: keyof Worded },
): Repair | undefined {
  const isNew = details.run.applied.some(({ key, before }) => key === problem.object && !before);
  const { remedy, button } =
    (isNew && problem.remedy.do === 'line' && problem.remedy.inDraft) || problem;
  const { versions, front } = details.input;
  const versionWith = (key: string) =>
    versions.find(({ document }) => documentWith([document], key));
  // The file in front may be one that Apply leaves out.
  const target = (versionWith(problem.object) ?? versions[0])?.file.id ?? front;
  const file = (): EditorFile => activeFile({ ...useEditor.getState(), active: target });
  if (remedy.do === 'install') return { do: 'proposeAddon', addon: remedy.addon };
  if (remedy.do === 'create' && /\.ya?ml$/.test(file().name))
    return {
      do: 'act',
      label: button[language],
      act: () => addOnce(file(), newDocument(remedy.manifest)),
    };
  if (remedy.do !== 'edit') return undefined;
  const version = versionWith(remedy.object);
  if (version?.document.brokenAt !== 0) return undefined;
  const edit = (text: string): string =>
    details.run.withKinds(() => edited(text, remedy, details)) ?? text;
  // Those buttons also promise what only an Apply does.
  const label = (remedy.restart ?? remedy.recreate) ? t('fixInFile') : button[language];
  const behind = version.file.id === front ? undefined : version.file.name;
  return { do: 'edit', label, edited: edit, file: behind };
}
