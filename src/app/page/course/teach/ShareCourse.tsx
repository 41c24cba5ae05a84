import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CourseChapter, Syllabus } from '../../../../lessons/course/Syllabus.ts';
import { OWN } from '../../../../lessons/course/Syllabus.ts';
import { readLecture } from '../../../../lessons/lecture/readLecture.ts';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { ContainedFiles } from '../../../panels/share/ContainedFiles.tsx';
import { LongLinkNote } from '../../../panels/share/LongLinkNote.tsx';
import { pageAddress } from '../../../panels/share/makeShare.ts';
import { findSavedCourse } from '../../curriculum/savedCourses.ts';
import { courseLink, allItems, sharedSource } from '../../lectures/class/courseLink.ts';
import { lectureFiles } from '../../lectures/lectureFiles.ts';
import { ShareFooter } from '../../recorder/ShareFooter.tsx';
import { hasSecret } from '../../../panels/share/secrets.ts';

interface Props {
  readonly course: Syllabus;
  /** The chapter at which the link opens. */
  readonly chapter?: CourseChapter;
  readonly onClose: () => void;
}

/** Returns the files inside the course's own items, and whether a lecture has requests with other data. */
function surveyItems(course: Syllabus) {
  const own = findSavedCourse(course.id)?.items;
  const contents = new Map<string, string>();
  let hasRequests = false;
  for (const { kind, head, source } of allItems(course).flatMap(
    ({ file = '' }) => own?.get(file) ?? [],
  )) {
    const read = kind === 'lecture' ? readLecture(source) : undefined;
    const inLecture = read && 'value' in read ? lectureFiles(read.value) : undefined;
    for (const [name, content] of inLecture?.contents ?? Object.entries(head.files))
      contents.set(`${head.id}/${name}`, content);
    hasRequests ||= inLecture?.hasRequests === true;
  }
  return { contents, hasRequests };
}

/** Offers a course as a link and as a file. */
export function ShareCourse({ course, chapter, onClose }: Props) {
  const { t } = useTranslation(['teach', 'recording', 'lecture']);
  const [includesNotes, setIncludesNotes] = useState(false);
  const [plain, noted] = useMemo(
    () => [sharedSource(course), sharedSource(course, true)] as const,
    [course],
  );
  const { contents, hasRequests } = useMemo(() => surveyItems(course), [course]);
  const source = includesNotes ? noted : plain;
  const [packed, setPacked] = useState<{ source: string; link: string | undefined }>();
  useEffect(() => {
    let isWanted = true;
    void courseLink(course.id, source, chapter?.id).then(
      (end) => isWanted && setPacked({ source, link: end && pageAddress() + end }),
    );
    return () => void (isWanted = false);
  }, [course, source, chapter]);
  // The previous link may still contain the notes.
  const link = packed?.source === source ? packed.link : '';
  const about = t(course.id.startsWith(OWN) ? 'share.own' : 'share.builtIn');
  return (
    <Dialog
      className="teach-dialog fields"
      title={t(chapter ? 'link' : 'share.title')}
      about={chapter ? `${t('share.opens', { title: plainTitle(chapter.title) })} ${about}` : about}
      onClose={onClose}
    >
      {plain !== noted && (
        <label className="flex-row">
          <input
            type="checkbox"
            checked={includesNotes}
            onChange={({ target }) => setIncludesNotes(target.checked)}
          />
          {t('recording:share.notes')}
        </label>
      )}
      {contents.size > 0 && <ContainedFiles contents={contents} />}
      {hasRequests && <p className="warning-note">{t('lecture:share.requests')}</p>}
      {hasSecret(source) && <p className="warning-note">{t('share.secret')}</p>}
      {link === undefined ? (
        <p className="warning-note">{t('share.long')}</p>
      ) : (
        <>
          <input
            readOnly
            aria-label={t('link')}
            data-id="teach/url"
            value={link}
            onFocus={({ target }) => target.select()}
          />
          <LongLinkNote link={link} />
        </>
      )}
      <ShareFooter
        link={link}
        source={source}
        title={plainTitle(course.title)}
        id="course"
        onClose={onClose}
      />
    </Dialog>
  );
}
