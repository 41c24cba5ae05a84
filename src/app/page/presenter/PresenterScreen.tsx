import type { ComponentProps, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CloseButton } from '../../base/kit/Button.tsx';
import { useMedia } from '../../base/kit/useMedia.ts';
import { COMPACT } from './screens.ts';
import type { Presenter } from './usePresenter.ts';
import { useSwipe } from './useSwipe.ts';
import '../../base/kit/present.css';
import { useRootClass } from '../../base/kit/useRootClass.ts';
import './presenter.css';

interface Props extends ComponentProps<'main'> {
  readonly presenter: Presenter;
  readonly notes: ReactNode;
}

/** What the audience sees. It can be blanked and swiped, and can show the notes at its side. */
export function PresenterScreen({ presenter, notes, className, children, ...rest }: Props) {
  const { t } = useTranslation('notes');
  const { blank, spot, notesHere, actions, unblank } = presenter;
  useRootClass('shows-presenter');
  return (
    <main
      className={`presenter ${className} ${blank ? 'blank' : ''}`}
      data-spotlight={spot ? 'on' : 'off'}
      data-notes={notesHere || undefined}
      data-compact={useMedia(COMPACT) || undefined}
      onClickCapture={blank ? unblank : undefined}
      {...useSwipe(actions)}
      {...rest}
    >
      {children}
      {notesHere && (
        <aside className="notes-here" aria-label={t('title')}>
          <CloseButton onClick={actions.notesHere} />
          {notes}
        </aside>
      )}
    </main>
  );
}
