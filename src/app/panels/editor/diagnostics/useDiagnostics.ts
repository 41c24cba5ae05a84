import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { formattedAdvice } from '../../../../help/errors/manifestAdvice.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { literal } from '../../../../protocol/markup.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { endedLine } from '../../../base/session/scriptJournal.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import type { Rejection } from '../../../base/stores/rejections.ts';
import { rejectionsIn } from '../../../base/stores/rejections.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import type { Advice } from './advice.ts';
import { adviceFor, shellAdvice } from './advice.ts';
import type { Diagnostic } from './Diagnostic.ts';
import { useDraftFindings } from './draftFindings.ts';
import type { CheckedFile, CheckedText } from './followText.ts';
import { filesBehind } from './followText.ts';
import type { Help } from './listDiagnostics.ts';
import { listDiagnostics } from './listDiagnostics.ts';
import { hasEnded, podsOf } from './podsOf.ts';
import { problemDiagnostics } from './problemDiagnostics.ts';
import { currentRejection } from './textDiagnostics.ts';

/** Each error of Apply is looked up in the text after each line. Results lists all of them. */
const REJECTIONS_MAX = 50;

/** Following them would render with each key. */
const readFiles = () => useEditor.getState().files;

function useCurrentRejections(
  file: EditorFile,
  behind: readonly CheckedFile[],
): readonly Rejection[] {
  const verdicts = useEditor((state) => state.verdicts);
  return useMemo(() => {
    const files = readFiles();
    // A kustomization lists the errors in the files that it reads, and each of those has its own.
    const sources = new Set([
      file.name,
      ...behind.map((one) => one.file.name),
      ...(verdicts[file.id] ?? []).map((one) => one.file),
    ]);
    const textOf = (name: string): string =>
      [file, ...files].find((one) => one.name === name)?.text ?? '';
    return rejectionsIn({ files, verdicts })
      .filter((error) => sources.has(error.file))
      .slice(0, REJECTIONS_MAX)
      .flatMap((error) => currentRejection(error, textOf(error.file)) ?? []);
  }, [file, behind, verdicts]);
}

/** Returns the advice on a shell whose restarts have begun, unless its scene on the map explains them. */
function useRestartingShell({ id }: EditorFile, text: string): Advice | undefined {
  const verdicts = useEditor((state) => state.verdicts[id]) ?? [];
  const hasScene = useScene(({ scene }) => scene?.kind === 'offers');
  const isDue = verdicts.length > 0 && !hasScene;
  const advice = useMemo(() => (isDue ? shellAdvice(text) : []), [isDue, text]);
  return useCluster((cluster) =>
    advice.find(({ change }) => {
      const own = verdicts.filter(({ object }) => object === change!.object);
      return podsOf(own, cluster).some(hasEnded);
    }),
  );
}

function useProblemsIn(
  text: string,
  behind: readonly CheckedFile[],
  language: keyof Worded,
): readonly Diagnostic[] {
  const problems = useProblems();
  const namespace = useContextOf(namespaceOf);
  const verdicts = useEditor((state) => state.verdicts);
  const line = useStore(endedLine);
  const version = useMemo(() => [problems, verdicts, line], [problems, verdicts, line]);
  const keys = [...new Set(problems.map(({ object }) => object))].filter((key) =>
    [text, ...behind.map(({ settled }) => settled)].some((one) => one.includes(parseKey(key).name)),
  );
  const { value } = useAsked(
    keys.length > 0 ? { ask: 'currentObjects', keys } : undefined,
    version,
  );
  // The rows stay while a further problem is looked up.
  const [stored, setStored] = useState(value);
  if (value && value !== stored) setStored(value);
  return useMemo(() => {
    if (!stored) return [];
    const within = (one: string) =>
      problemDiagnostics(problems, { text: one, namespace, stored }, language);
    const elsewhere = behind.flatMap(({ file }) =>
      within(file.text).map((one) => ({ ...one, file: file.name })),
    );
    return [...within(text), ...elsewhere];
  }, [problems, text, behind, namespace, stored, language]);
}

/** Returns the diagnostics of the active file, as its text and the cluster change. */
export function useDiagnostics(
  checked: CheckedText,
  imageNotes: readonly Diagnostic[],
  help: Help,
): readonly Diagnostic[] {
  const { t, i18n } = useTranslation('diagnostics');
  const language = i18n.language === 'ko' ? 'ko' : 'en';
  const { file, settled: text, typed, mistakes } = checked;
  const others = useShallow(filesBehind)(checked);
  const behind = useMemo(
    () =>
      others.map((one) => ({ ...one.file, advice: [...one.mistakes, ...adviceFor(one.settled)] })),
    [others],
  );
  const notes = useMemo(() => adviceFor(text), [text]);
  const shell = useRestartingShell(file, text);
  const rejections = useCurrentRejections(file, others);
  const problems = useProblems();
  const found = useProblemsIn(text, others, language);
  const { draft, notes: fileNotes } = useDraftFindings();
  return useMemo(() => {
    // The problem says only that the container exits. The advice knows why, and takes its place.
    const number =
      problems.findIndex(
        ({ id, object }) => id === 'container-crashes' && object === shell?.change?.object,
      ) + 1;
    const restarts: readonly Diagnostic[] = shell
      ? [
          {
            code: shell.code,
            group: 'problem',
            tone: 'red',
            line: shell.line,
            sentence: `**${t('loops', { name: literal(shell.about!) })}** ${formattedAdvice(shell)[language]}`,
            repair: { do: 'keepRunning', change: shell.change! },
            number: number || undefined,
          },
        ]
      : [];
    const fromCluster = [
      ...(draft?.problems ?? [...restarts, ...found.filter((one) => one.number !== number)]),
      ...fileNotes,
      ...imageNotes,
    ];
    const advice = [...mistakes, ...notes];
    const sources = { name: file.name, text, typed, advice, behind, rejections, fromCluster };
    return listDiagnostics({ ...sources, problemCount: problems.length, ...draft }, help, language);
  }, [
    file,
    text,
    typed,
    mistakes,
    notes,
    behind,
    shell,
    rejections,
    problems,
    found,
    draft,
    fileNotes,
    imageNotes,
    help,
    language,
    t,
  ]);
}
