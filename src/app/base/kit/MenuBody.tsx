import { Check, ChevronDown, ChevronRight } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { useRef } from 'react';
import { createPortal } from 'react-dom';
import type { MenuEntry } from './LazyMenu.tsx';
import type { MenuState } from './MenuButton.tsx';

interface Props extends MenuState {
  readonly entries: () => readonly MenuEntry[];
  /** Where to open instead, in the window's pixels. */
  readonly at?: { readonly x: number; readonly y: number };
}

function Entry({ e, onChosen }: { e: MenuEntry; onChosen: () => void }) {
  const Chevron = e.expanded ? ChevronDown : ChevronRight;
  const inside = (
    <>
      {e.expanded !== undefined && <Chevron size={14} aria-hidden="true" />}
      {e.checked !== undefined && (
        <Check size={14} aria-hidden="true" style={{ opacity: e.checked ? 1 : 0 }} />
      )}
      <span>{e.label}</span>
      {e.hint !== undefined && <small>{e.hint}</small>}
    </>
  );
  const common = {
    disabled: e.disabled === true,
    className: e.danger ? 'danger' : '',
    'data-id': e.id,
    'aria-expanded': e.expanded,
    onSelect(event: Event) {
      if (e.expanded !== undefined) event.preventDefault();
      onChosen();
      e.act();
    },
  };
  if (e.checked === undefined) return <DropdownMenu.Item {...common}>{inside}</DropdownMenu.Item>;
  return (
    <DropdownMenu.CheckboxItem {...common} checked={e.checked}>
      {inside}
    </DropdownMenu.CheckboxItem>
  );
}

/** The menu itself: Radix' focus, keys and placing. */
export function MenuBody({ name, open, onOpen, anchor, entries, at }: Props) {
  const chosen = useRef<MenuEntry>(undefined);
  const r = anchor?.getBoundingClientRect();
  const x = at?.x ?? r?.left ?? 0;
  const y = at?.y ?? r?.bottom ?? 0;
  return (
    <DropdownMenu.Root open={open} onOpenChange={onOpen} modal={false}>
      {/* Inside a transformed element, `fixed` would not be relative to the window. */}
      {createPortal(
        <DropdownMenu.Trigger asChild>
          <span
            aria-hidden="true"
            style={{ position: 'fixed', left: x, top: y, width: 0, height: 0 }}
          />
        </DropdownMenu.Trigger>,
        document.body,
      )}
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className="menu"
          aria-label={name}
          // Beside a point, a long menu can slide up and use the whole height of the window.
          side={at && window.innerWidth > window.innerHeight ? 'right' : 'bottom'}
          align="start"
          sideOffset={4}
          collisionPadding={8}
          onCloseAutoFocus={(e) => {
            e.preventDefault();
            // An entry may have opened a dialog or a question, or the user another menu, by now.
            if (!document.activeElement?.closest('dialog, [role=alert], [role=menu]'))
              (chosen.current?.focusAfter?.() ?? anchor)?.focus();
            chosen.current = undefined;
          }}
          onInteractOutside={(e) => {
            if (anchor?.contains(e.target as Node)) e.preventDefault();
          }}
        >
          {entries().map((e) => (
            <div key={e.id} role="none">
              {e.apart && <hr />}
              {e.heading && <DropdownMenu.Label className="title">{e.heading}</DropdownMenu.Label>}
              <Entry e={e} onChosen={() => (chosen.current = e)} />
            </div>
          ))}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}
