import type { KeyboardEvent } from 'react';
import { useRef } from 'react';
import { pageClock } from '../../base/kit/pageClock.ts';
import { activeFile, setAsVi, useEditor } from '../../base/stores/editorStore.ts';
import { PlainText } from './PlainText.tsx';
import { useMonaco } from './useMonaco.ts';

/** A pointer that only crosses the text on its way to Apply loads nothing, ms. */
const HOVER_MS = 250;

/** Drops the `i` with which a user of vi begins to type. Keys that move the caret may precede it. */
function dropInsertKey(e: KeyboardEvent): void {
  if (!useEditor.getState().asVi || e.key.length > 1) return;
  setAsVi(false);
  if (e.key !== 'i' || e.ctrlKey || e.metaKey) return;
  e.preventDefault();
  e.stopPropagation();
}

/** Renders the active file. A keystroke renders only this part of the editor at once. */
export function Text() {
  const file = useEditor(activeFile);
  const { Pane, from, load } = useMonaco();
  const cancelLoad = useRef<() => void>(undefined);
  const leave = (): void => cancelLoad.current?.();
  return (
    <div
      className="editor-text"
      onKeyDownCapture={dropInsertKey}
      onFocus={load}
      onBlur={(e) => {
        // The plain field is removed while it has the focus, which Monaco then gets.
        if (e.relatedTarget && !e.currentTarget.contains(e.relatedTarget)) setAsVi(false);
      }}
      onPointerEnter={() => (cancelLoad.current = pageClock.after(HOVER_MS, load))}
      onPointerLeave={leave}
    >
      {Pane ? <Pane file={file} from={from} /> : <PlainText file={file} />}
    </div>
  );
}
