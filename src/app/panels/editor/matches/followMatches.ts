import i18next from 'i18next';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import { shownDraft, useDraft } from '../../../base/stores/draftStore.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { setMatches } from '../../../base/stores/matchStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { schemaFor } from '../monaco/schemaFor.ts';
import { useCaret } from '../text/caret.ts';
import type { CodeEditor } from './caretEditor.ts';
import { findMatches } from './findMatches.ts';
import type { Mark } from './Mark.ts';

/** A running cluster changes with every frame, and a long text is read again only in a pause. */
const CALM_MS = 300;
const LONG_TEXT = 20_000;

async function matchesAt(editor: CodeEditor) {
  const state = useEditor.getState();
  const tabs = state.files.filter(({ isClosed }) => !isClosed);
  const files = [...new Set([activeFile(state), ...tabs, ...state.files])];
  const { lineNumber = 1, column = 1 } = editor.getPosition() ?? {};
  const { facts, problems } = shownDraft(useDraft.getState()) ?? {
    facts: useApplication.getState().facts,
    problems: useProblems.getState(),
  };
  const schema = await schemaFor(editor.getModel()!);
  if (!schema) return { object: '', parts: [], marks: [] };
  return findMatches(
    { files, schema, facts, problems, namespace: namespaceOf(useContextOf.getState()) },
    {
      line: lineNumber - 1,
      column: column - 1,
      isTyping: useCaret.getState().settled !== undefined,
    },
  );
}

/** Finds the matches as the caret, the files and the cluster change, and tells the diagram. Returns a function that stops. */
export function followMatches(
  editor: CodeEditor,
  onMarks: (marks: readonly Mark[]) => void,
): () => void {
  const [quick, calm, pause] = [new Timer(pageClock), new Timer(pageClock), new Timer(pageClock)];
  let isStopped = false;
  const update = async (): Promise<void> => {
    if (pause.running) return onMarks([]);
    const file = activeFile(useEditor.getState());
    const { marks, ...forDiagram } = await matchesAt(editor);
    if (isStopped || file !== activeFile(useEditor.getState())) return;
    setMatches(forDiagram);
    onMarks(marks);
  };
  let frame = 0;
  // The key is painted first. On a slow machine, a timer alone would be due before that.
  const soon = (): void => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => quick.set(() => void update(), 0));
  };
  const later = (): void => void (calm.running || calm.set(soon, CALM_MS));
  const moves = editor.onDidChangeCursorSelection(soon);
  i18next.on('languageChanged', soon);
  const stops = [
    ...[useCaret, useDraft, useProblems, useContextOf].map((store) => store.subscribe(soon)),
    useApplication.subscribe((now, was) => now.facts === was.facts || later()),
    useEditor.subscribe((now, was) => {
      if (now.files === was.files) return;
      if (activeFile(now).text.length > LONG_TEXT) pause.set(soon, CALM_MS);
      soon();
    }),
  ];
  soon();
  return () => {
    isStopped = true;
    cancelAnimationFrame(frame);
    for (const timer of [quick, calm, pause]) timer.clear();
    for (const stop of stops) stop();
    moves.dispose();
    i18next.off('languageChanged', soon);
    setMatches({ object: '', parts: [] });
  };
}
