import type { ReactNode } from 'react';
import { CloseButton } from './Button.tsx';
import './noteBar.css';

interface Props {
  readonly name: string;
  readonly text: string;
  readonly isAlert?: boolean;
  readonly onClose?: () => void;
  /** Controls that follow the text. */
  readonly children?: ReactNode;
}

/** A note about the whole page. It has its own room at the bottom, so it never covers a control. */
export function NoteBar({ name, text, isAlert, onClose, children }: Props) {
  return (
    <div className="note-bar" role={isAlert ? 'alert' : 'status'} data-id={`note/${name}`}>
      <p>
        {text} {children}
      </p>
      {onClose && <CloseButton onClick={onClose} />}
    </div>
  );
}
