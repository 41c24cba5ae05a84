import { useTranslation } from 'react-i18next';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import type { LectureEntry } from './lectureList.ts';
import { useLectures } from './lectureList.ts';
import { isOwn } from './NamedLecture.ts';

/** The title of a lecture in a list. A copy that has kept its title is marked with its file name. */
export function LectureTitle({ entry }: { entry: LectureEntry }) {
  const { t } = useTranslation('lecture');
  const { id, title, language } = entry.lecture;
  const isAmbiguous = useLectures().some(
    (other) => other.name !== entry.name && plainTitle(other.lecture.title) === plainTitle(title),
  );
  return (
    <span>
      <LessonText text={title} language={language} />{' '}
      {isOwn(entry) && isAmbiguous && t('index.own', { id })}
    </span>
  );
}
