import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Lecture } from '../../../lessons/lecture/Lecture.ts';
import { ContainedFiles } from '../../panels/share/ContainedFiles.tsx';
import { lectureFiles } from './lectureFiles.ts';

/** Lists the files that the link and the file of a whole lecture contain. */
export function LectureContents({ lecture }: { lecture: Lecture }) {
  const { t } = useTranslation('lecture');
  const { contents, hasRequests } = useMemo(() => lectureFiles(lecture), [lecture]);
  return (
    <>
      <ContainedFiles contents={contents} />
      {hasRequests && <p className="warning-note">{t('share.requests')}</p>}
    </>
  );
}
