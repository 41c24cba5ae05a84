import type { CSSProperties } from 'react';
import { useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { PlainText } from './PlainText.tsx';
import { useMonaco } from './useMonaco.ts';

/** A pointer that only crosses the text on its way to Apply loads nothing, ms. */
const HOVER_MS = 250;

function PlainFile() {
  return <PlainText file={useEditor(activeFile)} />;
}

/** Renders the active file. */
export function Text() {
  const { t } = useTranslation('editor');
  const { Pane, from, load } = useMonaco();
  const cancelLoad = useRef<() => void>(undefined);
  const leave = (): void => cancelLoad.current?.();
  return (
    <div
      className="editor-text flex-column"
      translate="no"
      style={{ '--task-label': JSON.stringify(t('taskLine')) } as CSSProperties}
      onFocus={load}
      onPointerEnter={() => (cancelLoad.current = pageClock.after(HOVER_MS, load))}
      onPointerLeave={leave}
    >
      {Pane ? <Pane from={from} /> : <PlainFile />}
    </div>
  );
}
