import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { settingNotes } from '../../../../help/errors/settingNotes.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { valueAt } from '../../../../clients/kubectl/apply/editManifest.ts';
import { fieldPlace } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { followsFromRejection } from '../../../../clients/kubectl/apply/followsFromRejection.ts';
import { designNotes } from '../../../../clients/kubectl/manifest/designNotes.ts';
import { kindAndName, parseKey } from '../../../../protocol/keys.ts';
import { literals } from '../../../../protocol/markup.ts';
import type { FieldNote, Finding, Worded } from '../../../../protocol/problems.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import { problemKey } from '../../../base/stores/problemKey.ts';
import type { Rejection } from '../../../base/stores/rejections.ts';
import { applyAllFiles } from '../apply/applying.ts';
import { appliedOf } from '../apply/applyManifest.ts';
import type { Diagnostic } from '../diagnostics/Diagnostic.ts';
import type { DraftFindings } from '../diagnostics/draftFindings.ts';
import type { CheckedFile, CheckedText } from '../diagnostics/followText.ts';
import { filesBehind } from '../diagnostics/followText.ts';
import { problemDiagnostics, unplacedProblem } from '../diagnostics/problemDiagnostics.ts';
import { currentRejection } from '../diagnostics/textDiagnostics.ts';
import { isInProject, shortName } from '../files/projectFolder.ts';
import type { DraftDetails } from './draftDetails.ts';
import { draftRepair } from './draftRepair.ts';
import type { FileDocument, Manifest } from './fileDocuments.ts';
import { documentWith, fileDocuments, hasLine, readablePart } from './fileDocuments.ts';

/** A draft with the files around it. The open file may have been edited since. */
interface Sources {
  readonly checked: CheckedText;
  readonly details: DraftDetails;
  readonly problems: readonly Finding[];
  /** The problems that the cluster has already. */
  readonly present: readonly Finding[];
  readonly others: readonly Manifest[];
  /** The keys of files' objects that the cluster lacks. */
  readonly absent: readonly string[];
  readonly t: Translate<'draft'>;
  readonly language: keyof Worded;
}

type Documents = readonly FileDocument[];

/** The checks of the text have already explained the documents in which they found a mistake. */
function rejectionsOf(checked: CheckedFile, details: DraftDetails): readonly Rejection[] {
  const { file, settled: text, finished } = checked;
  const { run, input } = details;
  const documents = fileDocuments(text, input.namespace);
  const errors = finished.filter(({ subject }) => subject !== 'implausible');
  const explained = documents.filter((one) => errors.some(({ line }) => hasLine(one, line)));
  const failed = run.applied.filter(({ verb }) => verb === 'failed');
  // An object must not be deleted for an Apply that kubectl would stop short of it.
  const isWhole = input.versions.every(({ document, applied }) => applied === document);
  return (failed.length > 0 ? appliedOf(failed, run.text).verdicts : [])
    .filter(({ ok }) => !ok)
    .flatMap((verdict) => currentRejection({ ...verdict, file: file.name }, text) ?? [])
    .filter(({ line }) => !explained.some((one) => hasLine(one, line)))
    .map(({ recreate, ...error }) =>
      recreate && isWhole ? { ...error, recreate: { ...recreate, text } } : error,
    );
}

function lineIn(documents: Documents, object: string, field: Finding['field']): number | undefined {
  const document = documentWith(documents, object);
  const place = document && fieldPlace(document.text, object, field, parseKey(object).namespace);
  return document && document.startLine + (place?.line ?? 1) - 1;
}

/** Places a problem whose own field is not in the open file: at its counterpart there, or else in another file. */
function placeElsewhere(problem: Finding, documents: Documents, others: readonly Manifest[]) {
  const own = [problem, ...(problem.counterparts ?? [])].flatMap(
    ({ object, field }) => lineIn(documents, object, field) ?? [],
  );
  if (own[0]) return { line: own[0] };
  const other = others.find((one) => documentWith(one.documents, problem.object));
  const line = other && lineIn(other.documents, problem.object, problem.field);
  return line ? { line, file: other.file.name } : {};
}

/** Says so if the object that a problem misses only waits in another file. */
function inUnappliedFile(problem: Finding, { others, absent, t }: Sources) {
  for (const { file, documents } of others.filter((one) => !isInProject(one.file.name))) {
    const missed = documents
      .flatMap(({ objects }) => objects)
      .filter(({ key, info }) => info && absent.includes(key))
      .filter(({ podLabels }) => !problem.selector || podLabels.length > 0)
      .find((one) => followsFromRejection(problem, { ...one, namespace: one.info!.namespace }));
    if (!missed) continue;
    const act = (): void => void applyAllFiles();
    return {
      sentence: t('inOtherFile', literals({ object: kindAndName(missed.key), file: file.name })),
      repair: { do: 'act', label: t('applyAll'), act } as const,
    };
  }
  return undefined;
}

function writtenValue(documents: Documents, { object, field }: Finding): unknown {
  const written = documentWith(documents, object)?.objects.find(({ key }) => key === object);
  return field.length > 0 ? valueAt(written?.info?.object, field) : written?.key;
}

function problemsOf(sources: Sources, documents: Documents): readonly Diagnostic[] {
  const { checked, details, problems, present, others, t, language } = sources;
  const { namespace } = details.input;
  const placed = [checked, ...filesBehind(checked)].flatMap(({ file, settled }) => {
    const text = readablePart(settled, fileDocuments(settled, namespace));
    const found = problemDiagnostics(problems, { text, namespace, stored: {} }, language);
    return file === checked.file ? found : found.map((one) => ({ ...one, file: file.name }));
  });
  const known = new Set(present.map(problemKey));
  const drafted = details.input.versions.flatMap(({ document }) =>
    fileDocuments(document.text, namespace),
  );
  const written = checked.sent.flatMap(({ settled }) => fileDocuments(settled, namespace));
  return problems.flatMap((problem, index) => {
    // A fixed line must not turn red again while the next draft is computed.
    if (!equalJson(writtenValue(drafted, problem), writtenValue(written, problem))) return [];
    const own = placed.find(({ number }) => number === index + 1) ?? {
      ...unplacedProblem(problem, index, language),
      ...placeElsewhere(problem, documents, others),
    };
    const lead = t(known.has(problemKey(problem)) ? 'wouldRemain' : 'wouldGoWrong');
    return {
      ...own,
      // The caveat is about a button that applies.
      sentence: `${lead} ${problem.says[language]}`,
      repair: draftRepair(problem, details, sources),
      ...inUnappliedFile(problem, sources),
    };
  });
}

/** Puts notes at their lines, and leaves out those on the objects of other files. */
export function placedNotes(
  notes: readonly FieldNote[],
  documents: Documents,
  language: keyof Worded,
): Diagnostic[] {
  return notes.flatMap(({ object, field, says }): Diagnostic[] => {
    const line = lineIn(documents, object, field);
    const sentence = says[language];
    return line ? [{ code: 'note', group: 'note', tone: 'amber', line, sentence }] : [];
  });
}

/** Returns the notes on the open file's designs and variables, which may depend on the other files. */
function notesOf({ details, others, language }: Sources, documents: Documents): Diagnostic[] {
  const elsewhere = others.flatMap((one) => one.documents.flatMap(({ objects }) => objects));
  const written = [...elsewhere, ...documents.flatMap(({ objects }) => objects)];
  // Variables are read from accepted objects, and of another file's Service only the name counts.
  const accepted = new Map<string, KubeObject | undefined>([
    ...elsewhere.flatMap(({ key, kind }) => (kind === 'Service' ? [[key, { kind }] as const] : [])),
    ...details.run.applied.map(({ key, after }) => [key, after] as const),
  ]);
  const notes = [
    ...designNotes(new Map(written.map(({ key, info }) => [key, info?.object]))),
    ...settingNotes(accepted),
  ];
  return placedNotes(notes, documents, language);
}

/** Names the other place of each object that is written twice. */
function duplicatesOf({ checked, others, t }: Sources, documents: Documents): Diagnostic[] {
  return documents.flatMap((document, index) => {
    const places = [{ file: checked.file, documents: documents.slice(0, index) }, ...others];
    return document.objects.flatMap(({ key, name }): Diagnostic[] => {
      const other = places.find((one) => name !== '' && documentWith(one.documents, key));
      if (!other) return [];
      const at = { file: shortName(other.file.name), line: lineIn(other.documents, key, []) };
      const sentence = t('duplicate', literals({ object: kindAndName(key), ...at }));
      const line = lineIn([document], key, [])!;
      return [{ code: 'twice', group: 'note', tone: 'amber', line, word: name, sentence }];
    });
  });
}

/** Returns what a draft adds to the list of diagnostics. */
export function draftDiagnostics(sources: Sources): DraftFindings {
  return sources.details.run.withKinds(() => {
    const documents = fileDocuments(sources.checked.settled, sources.details.input.namespace);
    const rejections = sources.checked.sent.flatMap((one) => rejectionsOf(one, sources.details));
    const problems = problemsOf(sources, documents);
    const draft = { rejections, problems, problemCount: sources.problems.length };
    const notes = [...duplicatesOf(sources, documents), ...notesOf(sources, documents)];
    return { notes, draft };
  });
}
