import { useEffect, useLayoutEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import { shownDraft, updateDraft, useDraft } from '../../../base/stores/draftStore.ts';
import { isExample, useEditor } from '../../../base/stores/editorStore.ts';
import { useLeftovers } from '../../../base/stores/leftoverStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { NO_FINDINGS, setDraftFindings, useListed } from '../diagnostics/draftFindings.ts';
import type { CheckedText } from '../diagnostics/followText.ts';
import { isInProject, projectFolder } from '../files/projectFolder.ts';
import { useDraftDetails } from './draftDetails.ts';
import { draftDiagnostics, placedNotes } from './draftDiagnostics.ts';
import { fileDocuments, hasLine } from './fileDocuments.ts';
import { readManifests, settledFiles, useAbsentKeys, useAppliedNotes } from './followFiles.ts';
import { leftoverNote, userOf } from './leftoverNote.ts';
import { originOf } from './leftovers.ts';

/** An object is noted below the file that it has left, or below every file if that one is gone or all are applied together. */
function isNotedIn(file: number, key: string): boolean {
  if (projectFolder()) return true;
  const origin = originOf(key);
  return origin === file || !useEditor.getState().files.some(({ id }) => id === origin);
}

/** Adds the draft's problems and rejections, the notes, and the objects that have left the file to the diagnostics. */
export function useFindings(checked: CheckedText): void {
  const { t, i18n } = useTranslation('draft');
  const language = i18n.language === 'ko' ? 'ko' : 'en';
  const details = useDraftDetails();
  const problems = useDraft((state) => shownDraft(state)?.problems);
  const leftovers = useLeftovers();
  const users = useApplication(
    useShallow(({ facts }) => leftovers.map((key) => facts && userOf(key, facts))),
  );
  const absent = useAbsentKeys();
  const applied = useAppliedNotes();
  const context = useContextOf(namespaceOf);
  // The list must change in the same frame as the picture.
  useLayoutEffect(() => {
    const { id } = checked.file;
    const left = leftovers.flatMap((key, index) =>
      isNotedIn(id, key) ? leftoverNote(key, users[index], context, t) : [],
    );
    if (!details || !problems) {
      const documents = applied[0] ? fileDocuments(checked.settled, context) : [];
      const notes = [...placedNotes(applied, documents, language), ...left];
      return setDraftFindings(notes[0] ? { notes } : NO_FINDINGS);
    }
    const others = readManifests(settledFiles(), context).filter(
      ({ file }) => file.id !== id && (projectFolder() ? isInProject(file.name) : !isExample(file)),
    );
    const present = useProblems.getState();
    const sources = { checked, details, problems, present, others, absent, t, language } as const;
    const found = draftDiagnostics(sources);
    setDraftFindings({ ...found, notes: [...found.notes, ...left] });
  }, [checked, details, problems, leftovers, users, absent, applied, context, t, language]);
  useLayoutEffect(() => {
    return () => setDraftFindings(NO_FINDINGS);
  }, []);
}

/** Tells the diagram the numbers that the list has given to rejections. They follow those of the problems. */
export function useRejectionNumbers(): void {
  const details = useDraftDetails();
  const listed = useListed();
  useEffect(() => {
    const { draft, rejectionNumbers: old } = useDraft.getState();
    const errors = listed.filter(({ number = 0 }) => number > (draft?.problems.length ?? 0));
    const rejectionNumbers = Object.fromEntries(
      (details?.input.versions ?? []).flatMap(({ document, file }) => {
        const name = file.id === details!.input.front ? undefined : file.name;
        const number = errors.find(
          (one) => one.file === name && hasLine(document, one.line),
        )?.number;
        return number ? document.objects.map(({ key }) => [key, number] as const) : [];
      }),
    );
    if (!equalJson(rejectionNumbers, old)) updateDraft({ rejectionNumbers });
  }, [details, listed]);
}
