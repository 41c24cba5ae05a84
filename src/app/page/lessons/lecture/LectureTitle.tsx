import { useTranslation } from 'react-i18next';
import { LessonText } from '../LessonText.tsx';
import type { LectureEntry } from './lectureList.ts';
import { isOwn } from './lectureList.ts';

/** The title of a lecture in a list. The visitor's own are marked, since a copy may keep its title. */
export function LectureTitle({ entry }: { entry: LectureEntry }) {
  const { t } = useTranslation('lecture');
  const { id, title, language } = entry.lecture;
  return (
    <span>
      <LessonText text={title} language={language} /> {isOwn(entry) && t('index.own', { id })}
    </span>
  );
}
