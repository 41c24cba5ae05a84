import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { ReactNode, RefObject } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { Elapsed } from '../../base/kit/Elapsed.tsx';
import { KEYS } from '../../base/kit/keys.ts';
import { Mirror } from '../../base/kit/Mirror.tsx';
import { useKeyName } from '../../base/kit/useKeyName.ts';
import { OwnNotes } from './OwnNotes.tsx';
import { SecondWindow } from '../../base/kit/SecondWindow.tsx';
import { offered, type Presenter } from './usePresenter.ts';

interface Props {
  readonly presenter: Presenter;
  readonly heading: ReactNode;
  /** When the presentation began, by the page's clock. */
  readonly began: number;
  /** The picture in the audience's window, and its caption unless the picture includes it. */
  readonly view: RefObject<HTMLElement | null>;
  readonly caption?: ReactNode;
  readonly children: ReactNode;
}

function SwitchKey({ keys, where }: { keys: readonly string[]; where: Window }) {
  const key = useKeyName(keys, where);
  return key && <kbd>{key}</kbd>;
}

/** The presenter's window, while it is open: what the class sees, the notes and the time. */
export function NotesWindow({ presenter, heading, began, view, caption, children }: Props) {
  const { t } = useTranslation('notes');
  const { notes, blank, actions, closeNotes } = presenter;
  if (!notes) return null;
  return (
    <SecondWindow where={notes} onClosed={closeNotes}>
      <main className="notes">
        <header className="flex-row">
          {heading}
          <Elapsed began={began} />
        </header>
        <section className="flex-column">
          <h2 className="subheading">{t(blank ? 'classSeesNothing' : 'classSees')}</h2>
          {caption && <p className="sees surface">{caption}</p>}
          <Mirror of={view} />
          <OwnNotes />
        </section>
        <section>{children}</section>
        <footer className="flex-row">
          <Button icon={ChevronLeft} onClick={actions.stepBack}>
            {t('back')}
          </Button>
          <Button look="primary" onClick={actions.step}>
            {t('forward')} <ChevronRight size={16} strokeWidth={1.75} aria-hidden />
          </Button>
          <span className="grow" />
          {offered(['blank', 'spot'] as const, presenter).map((name) => (
            <Button key={name} aria-pressed={presenter[name]} onClick={actions[name]}>
              {t(name)} <SwitchKey keys={KEYS.presenter[name]} where={notes} />
            </Button>
          ))}
        </footer>
      </main>
    </SecondWindow>
  );
}
