import { shallow } from 'zustand/shallow';
import { GATEWAY_GROUP } from '../../../../engine/api/gateway/fields.ts';
import type { Kind } from '../../../../engine/api/Kind.ts';
import { documentAt } from '../../../../clients/kubectl/manifest/documentAt.ts';
import { isManifest } from '../../../../clients/kubectl/manifest/isManifest.ts';
import { findMistakes, searchSteps } from '../../../../clients/kubectl/repair/findMistakes.ts';
import type { Mistake } from '../../../../clients/kubectl/repair/RepairSearch.ts';
import { stillOpen, withoutUnfinished } from '../../../../clients/kubectl/repair/whileTyping.ts';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import type { Clock } from '../../../base/kit/Timer.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import { isNamedByKustomization } from '../change/findObject.ts';
import { appliedWith } from '../files/projectFolder.ts';
import { useCaret } from '../text/caret.ts';

/** A file with its mistakes. */
export interface CheckedFile {
  readonly file: EditorFile;
  /** The text in which the line `typed`, if that is not 0, is as it was before. */
  readonly settled: string;
  readonly typed: number;
  /** The mistakes to show. Typing may already have ended some of the `finished` ones. */
  readonly mistakes: readonly Mistake[];
  /** The mistakes of the settled text, divided by whether further typing may end them. */
  readonly finished: readonly Mistake[];
  readonly unfinished: readonly Mistake[];
}

/** The active file. It does not change with further keys in the same line. */
export interface CheckedText extends CheckedFile {
  /** The files that Apply sends: this one, or those of a writing lesson's folder. */
  readonly sent: readonly CheckedFile[];
}

/** Returns those of the sent files that are not in front. */
export function filesBehind({ file, sent }: CheckedText): readonly CheckedFile[] {
  return sent.filter((one) => one.file.id !== file.id);
}

interface Search {
  readonly text: string;
  readonly typed: number;
  readonly steps: ReturnType<typeof searchSteps>;
  found?: readonly Mistake[] | undefined;
}

/** Even splitting a longer file after each line would slow down typing. */
const CHECKED_MAX = 500_000;

const MISTAKES_MAX = 100;

/** The key is painted first. */
const DELAY_MS = 40;

let customKinds: readonly Kind[] = [];

/** An object need not be whole if a kustomization completes it, or if the server has merged it into a stored one. */
function mayBePartial(file: EditorFile, line: number): boolean {
  if (isNamedByKustomization(file)) return true;
  const { id, text } = file;
  const { verdicts } = useEditor.getState();
  const accepted = (verdicts[id] ?? []).filter((one) => one.object && one.text === text);
  const part = accepted.length > 0 ? documentAt(text, line) : undefined;
  return (
    part !== undefined &&
    accepted.some((one) => one.line >= part.startLine && one.line < part.endLine)
  );
}

const checkedBehind = new WeakMap<EditorFile, CheckedFile>();

/** Nobody types in such a file, so it is checked once. */
function checkBehind(file: EditorFile): CheckedFile {
  if (!checkedBehind.has(file)) {
    const text = file.text.length <= CHECKED_MAX ? file.text : '';
    const mistakes = findMistakes(text, customKinds).mistakes.slice(0, MISTAKES_MAX);
    const found = { mistakes, finished: mistakes, unfinished: [] };
    checkedBehind.set(file, { file, settled: file.text, typed: 0, ...found });
  }
  return checkedBehind.get(file)!;
}

function isSame(a: CheckedText | undefined, b: CheckedText): boolean {
  if (a?.file.id !== b.file.id || a.file.name !== b.file.name) return false;
  const isAtSameLine = a.settled === b.settled && a.typed === b.typed;
  return (
    isAtSameLine &&
    a.unfinished.length === b.unfinished.length &&
    a.sent.length === b.sent.length &&
    shallow(a.mistakes, b.mistakes) &&
    shallow(filesBehind(a), filesBehind(b))
  );
}

/** Checks the active file after each edit, in steps between which keys are painted. Returns a function that stops. */
export function followText(clock: Clock, onChecked: (checked: CheckedText) => void): () => void {
  const timer = new Timer(clock);
  let search: Search | undefined;
  let shown: CheckedText | undefined;
  const checkSoon = (): void => void (timer.running || timer.set(check, DELAY_MS));
  const addGatewayKinds = async (): Promise<void> => {
    // If the download fails, the next line tries again.
    const code = await fetchLate(
      () => import('../../../../clients/kubectl/repair/gatewayKinds.ts'),
    ).catch(() => undefined);
    if (!code) return;
    customKinds = code.gatewayKinds();
    search = undefined;
    checkSoon();
  };
  function check(): void {
    const file = activeFile(useEditor.getState());
    const caret = useCaret.getState();
    const settled = caret.settled ?? file.text;
    const text = settled.length <= CHECKED_MAX && isManifest(file) ? settled : '';
    const typed = caret.settled === undefined ? 0 : caret.written;
    if (search?.text !== text || search.typed !== typed) {
      search = { text, typed, steps: searchSteps(text, customKinds, typed) };
      if (customKinds.length === 0 && text.includes(GATEWAY_GROUP)) void addGatewayKinds();
    }
    search.found ??= search.steps.next().value?.mistakes;
    if (!search.found) return timer.set(check, 0);
    const all = search.found
      .slice(0, MISTAKES_MAX)
      .filter(
        ({ subject, line }) =>
          (subject !== 'missing' && subject !== 'conflict') || !mayBePartial(file, line),
      );
    const due = withoutUnfinished(all, text, caret.written, caret.line);
    const mistakes = typed === 0 ? due : stillOpen(due, file.text, typed, customKinds);
    const unfinished = all.filter((one) => !due.includes(one));
    const front = { file, settled, typed, mistakes, finished: due, unfinished };
    const sent = appliedWith(file, useEditor.getState().files).map((one) =>
      one === file ? front : checkBehind(one),
    );
    const checked = { ...front, sent };
    if (!isSame(shown, checked)) onChecked((shown = checked));
  }
  const stops = [
    () => timer.clear(),
    useCaret.subscribe(checkSoon),
    useProject.subscribe(checkSoon),
    useEditor.subscribe(checkSoon),
  ];
  checkSoon();
  return () => stops.forEach((stop) => stop());
}
