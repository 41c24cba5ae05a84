import { create } from 'zustand';
import { shallow } from 'zustand/shallow';
import { useEditor } from '../../../base/stores/editorStore.ts';

/** Where the user is in the active file. Lines count from 1, and 0 is none. */
interface Caret {
  readonly line: number;
  /** The line that was typed last. Its document may be unfinished. */
  readonly written: number;
  /** While that line is still being typed: the text before it was begun. */
  readonly settled: string | undefined;
}

export const useCaret = create<Caret>(() => ({ line: 0, written: 0, settled: undefined }));

/** Most keys change nothing here, and must not wake the listeners. */
function setCaret(caret: Caret): void {
  if (!shallow(caret, useCaret.getState())) useCaret.setState(caret);
}

/** Records the caret's line. Leaving a line finishes it. */
export function moveCaret(line: number): void {
  const { written, settled } = useCaret.getState();
  setCaret({ line, written, settled: line === written ? settled : undefined });
}

/** Records a key in a line. An edit that adds or joins lines settles its own result. */
export function typeInLine(line: number, text: string, isWithinLine: boolean): void {
  const { written, settled = text } = useCaret.getState();
  setCaret({
    line,
    written: line,
    settled: isWithinLine && line === written ? settled : text,
  });
}

/** Finishes the line although the caret stays in it. */
export function settleLine(): void {
  useCaret.setState({ settled: undefined });
}

/** Lets the whole text be judged: after a paste or an Apply, or when the user turns elsewhere. */
export function finishTyping(): void {
  useCaret.setState({ written: 0, settled: undefined });
}

// The checks load late, so they could miss an Apply that comes right after the first keys.
useEditor.subscribe((now, was) => {
  // An Apply begins with no results. Those that follow must not interrupt the next edit.
  const isApplied = now.verdicts[now.active]?.length === 0 && now.verdicts !== was.verdicts;
  if (isApplied || now.active !== was.active) finishTyping();
});
