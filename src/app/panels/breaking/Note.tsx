import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CloseButton } from '../../base/kit/Button.tsx';
import './note.css';

interface Props {
  readonly id: string;
  readonly icon: ReactNode;
  readonly buttons?: ReactNode;
  readonly onClose?: (() => void) | undefined;
  readonly children: ReactNode;
}

/** A row above the map, about the cluster as a whole. */
export function Note({ id, icon, buttons, onClose, children }: Props) {
  const { t } = useTranslation('breaking');
  return (
    <aside
      className="cluster-note prose flex-row surface"
      data-id={`cluster-note/${id}`}
      aria-label={t('note')}
    >
      {icon}
      <div className="grow" aria-live="polite">
        {children}
      </div>
      <span className="cluster-note-buttons">{buttons}</span>
      {onClose && <CloseButton onClick={onClose} />}
    </aside>
  );
}
