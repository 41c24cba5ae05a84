import type { KeyboardEvent, ReactNode } from 'react';
import { keyIn } from './keys.ts';

interface Props<Id> {
  readonly name: string;
  readonly className: string;
  readonly tabs: readonly Id[];
  /** The tab that takes the focus. */
  readonly current: Id;
  /** Is false while no panel of this list is shown. */
  readonly open?: boolean;
  readonly onChoose: (id: Id) => void;
  readonly label: (id: Id) => ReactNode;
  /** Returns the name of a tab in DOM ids, if that is not its id. */
  readonly domName?: (id: Id) => string;
}

/** A row of tabs that arrow keys walk. The panel of the tab `x` has the id `panel-x`. */
export function TabList<Id extends string>(props: Props<Id>) {
  const { name, className, tabs, current, open = true, onChoose, label, domName = String } = props;
  const onKeyDown = (e: KeyboardEvent<HTMLElement>): void => {
    const meant = keyIn('tabs', e);
    if (!meant) return;
    e.preventDefault();
    const at = tabs.indexOf(current) + (meant === 'after' ? 1 : tabs.length - 1);
    const next = tabs[at % tabs.length]!;
    onChoose(next);
    document.getElementById(`tab-${domName(next)}`)?.focus();
  };
  return (
    <div role="tablist" aria-label={name} className={className} tabIndex={-1} onKeyDown={onKeyDown}>
      {tabs.map((id) => (
        <button
          key={id}
          type="button"
          role="tab"
          id={`tab-${domName(id)}`}
          data-id={`tab/${domName(id)}`}
          aria-selected={open && id === current}
          aria-controls={open && id === current ? `panel-${domName(id)}` : undefined}
          tabIndex={id === current ? 0 : -1}
          onClick={() => onChoose(id)}
        >
          {label(id)}
        </button>
      ))}
    </div>
  );
}
