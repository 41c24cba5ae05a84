import { GraduationCap } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { openTab, returnToMap, useView } from '../../base/stores/viewStore.ts';
import { panelName } from './panels.ts';

/** Opens the page Lessons, or returns from it. */
export function LessonsButton() {
  const { i18n } = useTranslation('frame');
  const isOpen = useView((s) => s.inPlace === 'lessons');
  const name = panelName('lessons', i18n.language);
  return (
    <Button
      icon={GraduationCap}
      className="lessons-button"
      data-id="button/lessons-page"
      aria-pressed={isOpen}
      onClick={() => (isOpen ? returnToMap() : openTab('lessons'))}
    >
      {name}
    </Button>
  );
}
