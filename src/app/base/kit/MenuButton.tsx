import type { ReactNode } from 'react';
import { useState } from 'react';

/** What a menu gets from its button. */
export interface MenuState {
  readonly name: string;
  readonly open: boolean;
  readonly onOpen: (open: boolean) => void;
  /** The menu hangs below it and gives the focus back to it. */
  readonly anchor: HTMLElement | null;
}

/** The button of a menu, without the menu. */
export interface MenuButtonProps {
  readonly name: string;
  readonly dataId: string;
  readonly className: string;
  readonly title?: string;
  readonly disabled?: boolean;
  readonly onToggle?: (isOpen: boolean) => void;
  readonly children: ReactNode;
}

interface Props extends MenuButtonProps {
  readonly renderMenu: (state: MenuState) => ReactNode;
  /** Fetches the menu's code. */
  readonly prefetch: () => void;
}

/** A button that renders its menu from the first use on. */
export function MenuButton(props: Props) {
  const { name, dataId, className, title, disabled, onToggle, renderMenu, prefetch, children } =
    props;
  const [open, setOpen] = useState(false);
  const [used, setUsed] = useState(false);
  const [anchor, setAnchor] = useState<HTMLButtonElement | null>(null);
  const onOpen = (isOpen: boolean): void => {
    setOpen(isOpen);
    onToggle?.(isOpen);
  };
  return (
    <>
      <button
        ref={setAnchor}
        type="button"
        className={className}
        data-id={dataId}
        aria-label={name}
        title={title ?? name}
        aria-haspopup="menu"
        aria-expanded={open}
        disabled={disabled}
        onPointerEnter={prefetch}
        onClick={() => {
          setUsed(true);
          onOpen(!open);
        }}
      >
        {children}
      </button>
      {used && renderMenu({ name, open, onOpen, anchor })}
    </>
  );
}
