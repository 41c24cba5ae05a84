import { Pencil } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { useView } from '../../../base/stores/viewStore.ts';
import { OwnExperimentsPage } from '../../authoring/experiment/OwnExperimentsPage.tsx';
import { LecturesPage } from '../../authoring/LecturesPage.tsx';
import { editLesson } from '../../curriculum/draft/draft.ts';
import { FileButton } from '../../curriculum/FileButton.tsx';
import { openChosen } from '../openFiles.ts';

/** The teacher's lectures and experiments, the editors, and the button that opens files. */
export function MaterialPage() {
  const { t } = useTranslation(['teach', 'lessons']);
  const beginsWithLectures = useView(({ section }) => section === 'lectures');
  const parts = [
    <section key="lectures">
      <LecturesPage />
    </section>,
    <section key="experiments">
      <OwnExperimentsPage />
    </section>,
  ];
  return (
    <article className="teach-material course-section">
      <h2>{t('material')}</h2>
      <header className="flex-wrap">
        <p className="dim">{t('material.about')}</p>
        <Button icon={Pencil} data-id="lessons/write" onClick={() => editLesson()}>
          {t('lessons:write')}
        </Button>
        <FileButton dataId="lessons/open" multiple onFiles={openChosen}>
          {t('lessons:open')}
        </FileButton>
      </header>
      {beginsWithLectures ? parts : parts.toReversed()}
    </article>
  );
}
