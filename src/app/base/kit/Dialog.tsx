import { Dialog as Radix } from 'radix-ui';
import type { ComponentProps, ReactNode } from 'react';
import { obstacle } from './drawn.ts';
import { returnFocus } from './followFocus.ts';
import { useCloseOnBack } from './useCloseOnBack.ts';
import './dialog.css';

interface Props extends Omit<ComponentProps<typeof Radix.Content>, 'about' | 'title'> {
  readonly title: ReactNode;
  /** The sentence below the title, which screen readers announce with it. */
  readonly about?: ReactNode;
  readonly onClose: () => void;
}

/** A modal dialog, open while it is rendered. Its buttons go in a `footer`, or have the class `dialog-corner`. */
export function Dialog({ title, about, onClose, className = '', children, ...rest }: Props) {
  useCloseOnBack(onClose);
  return (
    <Radix.Root open onOpenChange={() => onClose()}>
      <Radix.Portal>
        <Radix.Overlay ref={obstacle} className="dialog-overlay" />
        <Radix.Content className={`dialog ${className}`} onCloseAutoFocus={returnFocus} {...rest}>
          <Radix.Title>{title}</Radix.Title>
          {about && <Radix.Description className="prose">{about}</Radix.Description>}
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
