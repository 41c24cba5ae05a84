import { Lightbulb } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { useView } from '../stores/viewStore.ts';

/** Notes on learners' most common misconceptions about the picture. */
const NOTES = ['managers', 'leases', 'apply', 'services', 'cni'] as const;

/** Renders short notes while nothing is selected. */
export function CourseNotes() {
  const { t } = useTranslation('inspector');
  const openTab = useView((s) => s.openTab);
  return (
    <>
      <ul className="course-notes" aria-label={t('notes')}>
        {NOTES.map((n) => (
          <li key={n}>
            <Lightbulb size={16} aria-hidden />
            <p>{t(`note.${n}`)}</p>
          </li>
        ))}
      </ul>
      <button
        type="button"
        className="btn"
        data-id="button/lessons"
        onClick={() => openTab('lessons')}
      >
        {t('lessons')}
      </button>
    </>
  );
}
