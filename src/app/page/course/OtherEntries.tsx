import type { LucideIcon } from 'lucide-react';
import { ChevronRight, Pencil, Presentation, Table, Timer } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { KeyAfter } from '../../base/kit/translate.ts';
import { computedKey } from '../../base/kit/translate.ts';
import { EXAM } from '../../../lessons/drawExam.ts';
import { editLesson } from '../curriculum/draft/draft.ts';
import { openChosen } from './openFiles.ts';
import { FileButton } from '../curriculum/FileButton.tsx';

interface Props {
  readonly page: string;
  readonly onChoose: (page: string) => void;
}

/** The entries beside the courses: the exam, and those for teachers. */
export function OtherEntries({ page, onChoose }: Props) {
  const { t } = useTranslation('lessons');
  const words = (id: KeyAfter<'lessons:entry.'>, name: string) => (
    <span>
      <b id={`entry-${id}`}>{name}</b>
      <small>{t(`entry.${id}`, { ...EXAM })}</small>
    </span>
  );
  const entry = (
    id: KeyAfter<'lessons:entry.'>,
    Icon: LucideIcon,
    name = t(computedKey(`lessons:page.${id}`)),
    act = () => onChoose(id),
  ) => (
    <button
      type="button"
      data-id={`lessons/${id}`}
      aria-labelledby={`entry-${id}`}
      aria-current={id === page}
      onClick={act}
    >
      <Icon aria-hidden />
      {words(id, name)}
      <ChevronRight size={16} aria-hidden />
    </button>
  );
  return (
    <div className="lessons-entries flex-column">
      <h3 className="subheading">{t('entries.test')}</h3>
      <div className="surface flex-column">{entry('exam', Timer)}</div>
      <h3 className="subheading">{t('entries.teach')}</h3>
      <div className="surface flex-column">
        {entry('lectures', Presentation)}
        {entry('write', Pencil, t('write'), () => editLesson())}
        {entry('class', Table)}
        <FileButton dataId="lessons/open" multiple onFiles={openChosen}>
          {words('open', t('open'))}
        </FileButton>
      </div>
    </div>
  );
}
