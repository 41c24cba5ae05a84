import { late } from './late.tsx';
import type { MenuButtonProps } from './MenuButton.tsx';
import { MenuButton } from './MenuButton.tsx';

/** One entry of a menu. */
export interface MenuEntry {
  readonly id: string;
  readonly label: string;
  readonly hint?: string;
  readonly checked?: boolean;
  readonly disabled?: boolean;
  readonly danger?: boolean;
  /** A line above it. */
  readonly apart?: boolean;
  /** A title above it, for the entries from here on. */
  readonly heading?: string | undefined;
  /** It shows or hides the entries below it, and the menu stays open. */
  readonly expanded?: boolean;
  readonly act: () => void;
  /** Returns what gets the focus afterward, in place of the menu's button. */
  readonly focusAfter?: () => HTMLElement | null;
}

const MenuBody = late(async () => (await import('./MenuBody.tsx')).MenuBody);

interface Props extends MenuButtonProps {
  readonly entries: () => readonly MenuEntry[];
}

/** A button with a menu whose code is loaded at its first use. */
export function LazyMenu({ entries, ...button }: Props) {
  return (
    <MenuButton
      {...button}
      prefetch={MenuBody.prefetch}
      renderMenu={(state) => <MenuBody {...state} entries={entries} />}
    />
  );
}
