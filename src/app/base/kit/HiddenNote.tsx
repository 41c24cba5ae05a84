import { EyeOff } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import './hiddenNote.css';

/** Says what is left out while a task hides the causes. */
export function HiddenNote({ about }: { about: 'bar' | 'editor' | 'details' | 'panel' }) {
  const { t } = useTranslation('frame');
  return (
    <p className="hidden-note" data-about={about} data-id={`hidden/${about}`}>
      <EyeOff size={16} className="ic" aria-hidden />
      <span>{t(`hidden.${about}`)}</span>
    </p>
  );
}
