import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { literals } from '../../../../protocol/markup.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { activateFileNamed, revealLine, useEditor } from '../../../base/stores/editorStore.ts';
import { shortName } from '../files/projectFolder.ts';
import type { CodeEditor } from './caretEditor.ts';
import { drawMarks } from './drawMarks.ts';
import { followMatches } from './followMatches.ts';
import type { Mark } from './Mark.ts';
import './matches.css';

const ROW_HEIGHT = 30;

/** A lower text has no line to spare for the row, px. */
const TEXT_HEIGHT_MIN = 100;

/** Leaving the text would finish its line, and a new diagnostic could move the button that is being clicked. */
const keepFocus = (event: React.MouseEvent): void => event.preventDefault();

const isInOpenFile = ({ place }: Mark): boolean => place?.file.id === useEditor.getState().active;

/** The row lies over the lower edge of the text, so that nothing moves. If the caret is there, it takes the upper one. */
function rowOf(editor: CodeEditor, marks: readonly Mark[]) {
  const caret = editor.getPosition()?.lineNumber;
  if (!caret || marks.length === 0) return undefined;
  const { height } = editor.getLayoutInfo();
  const topOf = (line: number) => editor.getTopForLineNumber(line) - editor.getScrollTop();
  const bottomOf = (line: number) => editor.getBottomForLineNumber(line) - editor.getScrollTop();
  const isInSight = (line: number): boolean => {
    const middle = (topOf(line) + bottomOf(line)) / 2;
    const isUnfolded = editor
      .getVisibleRanges()
      .some((range) => range.startLineNumber - 1 <= line && line <= range.endLineNumber + 1);
    return line === caret || (isUnfolded && middle > 0 && middle < height);
  };
  const unseen = marks.flatMap((mark) => {
    const { is, kind, name, text, place } = mark;
    if (!place || (isInOpenFile(mark) && isInSight(place.line))) return [];
    return { ...place, file: isInOpenFile(mark) ? '' : place.file.name, is, kind, name, text };
  });
  const isAbove = bottomOf(caret) > height - ROW_HEIGHT && topOf(caret) < height;
  const hasRoom = height >= TEXT_HEIGHT_MIN && !(isAbove && topOf(caret) < ROW_HEIGHT);
  return unseen.length > 0 && hasRoom ? { unseen, isAbove, index: 0 } : undefined;
}

/** Keeps the marks in the text up to date, and returns the row. A key renders nothing unless it changes that row. */
function useMarks(editor: CodeEditor) {
  const [row, setRow] = useState<ReturnType<typeof rowOf>>();
  useEffect(() => {
    let marks: readonly Mark[] = [];
    let shown: ReturnType<typeof rowOf>;
    let erase: (() => void) | undefined;
    const placeRow = (): void => {
      const next = rowOf(editor, marks);
      if (!equalJson(next, shown)) setRow((shown = next));
    };
    const stop = followMatches(editor, (found) => {
      marks = found;
      erase?.();
      erase = marks.length > 0 ? drawMarks(editor, marks.filter(isInOpenFile)) : undefined;
      placeRow();
    });
    const listeners = [editor.onDidScrollChange(placeRow), editor.onDidLayoutChange(placeRow)];
    return () => {
      stop();
      erase?.();
      for (const listener of listeners) listener.dispose();
    };
  }, [editor]);
  return [row, setRow] as const;
}

/** Marks the matching values in the text, and links to those that are out of sight. */
export function MatchRow({ editor }: { editor: CodeEditor }) {
  const { t } = useTranslation('matches');
  const [row, setRow] = useMarks(editor);
  if (!row) return null;
  const { unseen, isAbove, index } = row;
  const { file, line, column, is, kind, name, text } = unseen[index]!;
  const next = (): void => setRow({ ...row, index: (index + 1) % unseen.length });
  const go = (): void => {
    activateFileNamed(file);
    revealLine(line, column);
  };
  return createPortal(
    <p
      className="match-row flex-row"
      style={{ height: ROW_HEIGHT, [isAbove ? 'top' : 'bottom']: 0 }}
    >
      <Button look="link" onMouseDown={keepFocus} onClick={go}>
        <span>{t(file ? 'fileLine' : 'line', { file: shortName(file), line })}</span>
      </Button>
      <span>
        <RichText text={t(`row.${is}`, literals({ kind, name }))} />
      </span>
      <code className="match-box match-fill">{text}</code>
      {unseen.length > 1 && (
        <Button look="link" title={t('next')} onMouseDown={keepFocus} onClick={next}>
          {index + 1}/{unseen.length}
        </Button>
      )}
    </p>,
    editor.getContainerDomNode().parentElement!,
  );
}
