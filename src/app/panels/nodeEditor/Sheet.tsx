import type { ReactNode } from 'react';
import { useEffect, useLayoutEffect, useRef } from 'react';
import { useEscape } from '../../base/kit/useEscape.ts';
import { NARROW, useMedia } from '../../base/kit/useMedia.ts';
import { closeNodeEditor } from '../../base/stores/nodeEditorStore.ts';
import { placement } from './placement.ts';
import '../../base/kit/fields.css';
import './nodeEditor.css';

function byId(id: string): HTMLElement | null {
  return document.querySelector(`[data-id="${CSS.escape(id)}"]`);
}

/** Keeps the editor beside its node. The map pans, zooms and rearranges its nodes without any event. */
function followNode(editor: HTMLElement, name: string): () => void {
  let frame = 0;
  const place = (): void => {
    const { left, top, stemLeft, stemHeight } = placement(editor.offsetWidth, editor.offsetHeight, {
      window: { width: window.innerWidth, height: window.innerHeight },
      map: (document.querySelector('.react-flow') ?? document.body).getBoundingClientRect(),
      node: byId(`Node/${name}`)?.getBoundingClientRect(),
    });
    const lengths = { left, top, 'stem-left': stemLeft, 'stem-height': stemHeight };
    for (const [key, px] of Object.entries(lengths))
      editor.style.setProperty(`--editor-${key}`, `${Math.round(px)}px`);
    frame = requestAnimationFrame(place);
  };
  place();
  return () => cancelAnimationFrame(frame);
}

/** Moves the focus into the editor, and back to the button that opens it. */
function holdFocus(editor: HTMLElement, name: string): () => void {
  (editor.querySelector<HTMLElement>('[name="name"]') ?? editor).focus({ preventScroll: true });
  return () => {
    if (document.activeElement !== document.body) return;
    (byId(`button/edit-node/${name}`) ?? byId('button/add-node'))?.focus({ preventScroll: true });
  };
}

interface Props {
  readonly title: string;
  /** The node that it belongs to; '' for a new one. */
  readonly name: string;
  /** What follows the title. */
  readonly header: ReactNode;
  readonly children: ReactNode;
}

/** The frame of the editor: a card above the workers, or a bottom sheet on a phone. The map stays usable. */
export function Sheet({ title, name, header, children }: Props) {
  const editor = useRef<HTMLDialogElement>(null);
  const isNarrow = useMedia(NARROW);
  useEscape(closeNodeEditor);
  useEffect(() => holdFocus(editor.current!, name), [name]);
  useLayoutEffect(() => {
    if (!isNarrow) return followNode(editor.current!, name);
    byId(`Node/${name}`)?.scrollIntoView({ block: 'start' });
    return undefined;
  }, [isNarrow, name]);
  return (
    <dialog
      open
      ref={editor}
      tabIndex={-1}
      aria-label={title}
      className="node-editor fields"
      data-bottom={isNarrow || undefined}
    >
      <div className="node-editor-body">
        <header>
          <h2>{title}</h2>
          {header}
        </header>
        {children}
      </div>
    </dialog>
  );
}
