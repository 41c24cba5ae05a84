import { ChevronDown, ChevronUp } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { useTranslation } from 'react-i18next';
import { PANELS } from '../stores/panels.ts';
import { useView } from '../stores/viewStore.ts';
import { Scrubber } from '../timeline/Scrubber.tsx';
import { panelName } from './panels.ts';
import { StorySoFar } from './StorySoFar.tsx';
import { UndoButton } from './UndoButton.tsx';
import { keyIn } from '../kit/keys.ts';
import { PanelBody } from './PanelBody.tsx';

/** Timeline, terminal, labs, rules, sequence; folded it has only its tabs. */
export function Dock() {
  const { t, i18n } = useTranslation('frame');
  const tab = useView((s) => s.tab);
  const open = useView((s) => s.dockOpen);
  const openTab = useView((s) => s.openTab);
  const setOpen = useView((s) => s.setDockOpen);
  const onKeyDown = (e: KeyboardEvent<HTMLElement>): void => {
    const meant = keyIn('tabs', e);
    if (!meant) return;
    e.preventDefault();
    const at = PANELS.indexOf(tab) + (meant === 'after' ? 1 : PANELS.length - 1);
    const next = PANELS[at % PANELS.length]!;
    openTab(next);
    document.getElementById(`tab-${next}`)?.focus();
  };
  const Fold = open ? ChevronDown : ChevronUp;
  return (
    <div className={`dock ${open ? 'open' : ''}`}>
      <div className="tabs">
        <div
          role="tablist"
          aria-label={t('panels')}
          className="list"
          tabIndex={-1}
          onKeyDown={onKeyDown}
        >
          {PANELS.map((x) => (
            <button
              key={x}
              type="button"
              role="tab"
              id={`tab-${x}`}
              data-id={`tab/${x}`}
              aria-selected={open && x === tab}
              aria-controls={open && x === tab ? `panel-${x}` : undefined}
              tabIndex={x === tab ? 0 : -1}
              onClick={() => openTab(x)}
            >
              {panelName(x, i18n.language)}
            </button>
          ))}
        </div>
        <UndoButton />
        <Scrubber />
        <span className="end">
          <StorySoFar />
          <button
            type="button"
            className="btn bare"
            aria-label={open ? t('foldDock') : t('openDock')}
            aria-expanded={open}
            onClick={() => setOpen(!open)}
          >
            <Fold size={16} strokeWidth={1.75} aria-hidden="true" />
          </button>
        </span>
      </div>
      {open && <PanelBody tab={tab} />}
    </div>
  );
}
