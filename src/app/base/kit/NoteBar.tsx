import type { ReactNode } from 'react';
import { CloseButton } from './Button.tsx';
import { useCloseWhenRead } from './closeWhenRead.ts';
import './noteBar.css';

interface Props {
  readonly name: string;
  readonly text: string;
  readonly isAlert?: boolean;
  /** It is no warning and no question, and its controls exist elsewhere too. It then closes by itself. */
  readonly onlyInforms?: boolean;
  /** It goes away without being closed, so it lies over the page. */
  readonly floats?: boolean;
  readonly onClose?: () => void;
  /** Controls that follow the text. */
  readonly children?: ReactNode;
}

/** A note about the whole page. One that stays has its own room at the bottom, so it never covers a control. */
export function NoteBar(props: Props) {
  const { name, text, isAlert, onlyInforms, floats = onlyInforms, onClose, children } = props;
  const ref = useCloseWhenRead<HTMLDivElement>(onlyInforms && !isAlert && text, onClose);
  return (
    <div
      ref={ref}
      className={floats ? 'note-bar floats' : 'note-bar'}
      role={isAlert ? 'alert' : 'status'}
      data-id={`note/${name}`}
    >
      <p>
        {text} {children}
      </p>
      {onClose && <CloseButton onClick={onClose} />}
    </div>
  );
}
