import type { Mistake } from '../../../../clients/kubectl/repair/RepairSearch.ts';
import type { UnfinishedObject } from '../../../base/stores/draftStore.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import type { CheckedFile, CheckedText } from '../diagnostics/followText.ts';
import type { FileDocument, FileObject } from './fileDocuments.ts';
import { fileDocuments, hasLine } from './fileDocuments.ts';

/** A document, as it is followed from edit to edit. */
interface Version {
  readonly id: number;
  readonly file: EditorFile;
  readonly document: FileDocument;
  /** What the draft applies for it: itself, an earlier version, or nothing. */
  readonly applied: FileDocument | undefined;
  /** Its last version without a mistake. */
  readonly valid: FileDocument | undefined;
  /** The outline that is drawn while nothing is applied. */
  readonly outline: UnfinishedObject | undefined;
  /** The line for which it waits, or 0. */
  readonly waitsFor: number;
}

/** What a draft is computed from. */
export interface DraftInput {
  readonly versions: readonly Version[];
  /** The id of the file in front. */
  readonly front: number;
  readonly namespace: string;
  /** The manifest to apply. */
  readonly text: string;
}

let ids = 0;

/** From the surest sign that two documents are the same one to the weakest. */
const LIKENESSES: readonly ((a: FileObject | undefined, b: FileObject | undefined) => boolean)[] = [
  (a, b) => a?.key === b?.key,
  (a, b) => a?.kind === b?.kind,
  (a, b) => (!a?.kind || !b?.kind) && a?.name === b?.name,
];

function earlierVersions(documents: readonly FileDocument[], earlier: readonly Version[]) {
  const left = new Set(earlier);
  const found = new Map<FileDocument, Version>();
  for (const isLike of LIKENESSES)
    for (const document of documents.filter((one) => !found.has(one))) {
      const match = [...left].find((old) => isLike(old.document.objects[0], document.objects[0]));
      if (match && left.delete(match)) found.set(document, match);
    }
  return found;
}

function neededField(lacks: readonly Mistake[]): string {
  // While a field is missing, invalid values wait too. An empty selector counts as one.
  const { code, params } =
    lacks.find((one) => one.code !== 'rejected' || one.params['key'] === 'selector') ?? lacks[0]!;
  if (code === 'noKind') return 'apiVersion';
  return code === 'unmatched' ? 'labels' : (params['key'] ?? 'spec').split('.').at(-1)!;
}

function versionOf(
  document: FileDocument,
  old: Version | undefined,
  checked: CheckedFile,
): Version {
  const isOwn = ({ line }: Mistake): boolean => hasLine(document, line);
  const [lacks, mistakes] = [checked.unfinished.filter(isOwn), checked.finished.filter(isOwn)];
  const { id = ++ids, valid } = old ?? {};
  const errors = mistakes.filter(({ subject }) => subject !== 'implausible');
  const kept = { id, file: checked.file, document, valid, outline: undefined };
  if (document.brokenAt === 0 && lacks.length === 0)
    return { ...kept, applied: document, valid: errors[0] ? valid : document, waitsFor: 0 };
  if (lacks.length === 0) {
    const waitsFor = errors[0]?.line ?? document.brokenAt;
    return { ...kept, applied: valid ?? old?.applied, outline: old?.outline, waitsFor };
  }
  // An object that has been whole must not shrink to an outline for each block that is added to it.
  if (valid) return { ...kept, applied: valid, waitsFor: lacks[0]!.line };
  const [object] = document.objects;
  const outline = object?.kind ? { key: object.key, needs: neededField(lacks) } : undefined;
  return { ...kept, applied: undefined, outline, waitsFor: 0 };
}

/** Decides what a draft applies. A document that is not whole is taken from the `earlier` input. */
export function draftInput(
  checked: CheckedText,
  namespace: string,
  earlier: DraftInput | undefined,
): DraftInput {
  const versions = checked.sent.flatMap((one) => {
    const documents = fileDocuments(one.settled, namespace);
    const own = earlier?.versions.filter(({ file }) => file.id === one.file.id);
    const olds = earlierVersions(documents, own ?? []);
    return documents.map((document) => versionOf(document, olds.get(document), one));
  });
  // Blank lines at the end mean something only in a block that keeps them.
  const texts = versions.flatMap(({ applied }) =>
    !applied || /[|>]\d?\+/.test(applied.text)
      ? (applied?.text ?? [])
      : applied.text.replace(/\n\s*$|$/, '\n'),
  );
  return { versions, front: checked.file.id, namespace, text: texts.join('---\n') };
}

const drawnKey = ({ applied, outline }: Version) => (applied?.objects[0] ?? outline)?.key;

/** Returns, by key, the other key that the same document had in an earlier input. */
export function renamedSince(earlier: DraftInput | undefined, { versions }: DraftInput) {
  const keys = new Map(earlier?.versions.map((version) => [version.id, drawnKey(version)]));
  return Object.fromEntries(
    versions.flatMap((version) => {
      const [now, was] = [drawnKey(version), keys.get(version.id)];
      return now && was && now !== was ? [[now, was] as const] : [];
    }),
  );
}
