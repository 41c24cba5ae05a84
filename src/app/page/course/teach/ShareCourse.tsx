import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CourseChapter, Syllabus } from '../../../../course/lessons/course/Syllabus.ts';
import { OWN } from '../../../../course/lessons/course/Syllabus.ts';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { usePacked } from '../../../panels/share/usePacked.ts';
import { LongLinkNote } from '../../../panels/share/LongLinkNote.tsx';
import { LoopbackNote } from '../../../panels/share/LoopbackNote.tsx';
import { pageAddress } from '../../../panels/share/makeShare.ts';
import { findSavedCourse } from '../../curriculum/savedCourses.ts';
import { courseLink, allItems, sharedSource } from '../../lectures/class/courseLink.ts';
import { NotesChoice } from '../../recorder/sharing/NotesChoice.tsx';
import { useSharedMaterial } from '../../recorder/sharing/useSharedMaterial.tsx';
import { ShareFooter } from '../../recorder/sharing/ShareFooter.tsx';
import { hasSecret } from '../../../panels/share/secrets.ts';

interface Props {
  readonly course: Syllabus;
  /** The chapter at which the link opens. */
  readonly chapter?: CourseChapter;
  readonly onClose: () => void;
}

/** Returns the texts of the own items that students get, by file name. */
function ownItems(course: Syllabus): ReadonlyMap<string, string> {
  const own = findSavedCourse(course.id)?.items;
  return new Map(
    allItems(course).flatMap(({ file = '' }) =>
      own?.has(file) ? [[file, own.get(file)!.source]] : [],
    ),
  );
}

/** Offers a course as a link and as a file. */
export function ShareCourse({ course, chapter, onClose }: Props) {
  const { t } = useTranslation('teach');
  const [includesNotes, setIncludesNotes] = useState(false);
  const items = useMemo(() => ownItems(course), [course]);
  const { shared, fileList } = useSharedMaterial(useMemo(() => [...items.values()], [items]));
  const [plain = '', noted = ''] = useMemo(() => {
    if (!shared) return [];
    const texts = Object.fromEntries(
      [...items.keys()].map((name, index) => [name, shared[index]!]),
    );
    return [sharedSource(course, false, texts), sharedSource(course, true, texts)];
  }, [course, items, shared]);
  const source = includesNotes ? noted : plain;
  const end = usePacked(source, (text) => courseLink(course.id, text, chapter?.id));
  const link = end && pageAddress() + end;
  const about = t(course.id.startsWith(OWN) ? 'share.own' : 'share.builtIn');
  return (
    <Dialog
      className="teach-dialog fields"
      title={t(chapter ? 'link' : 'share.title')}
      about={chapter ? `${t('share.opens', { title: plainTitle(chapter.title) })} ${about}` : about}
      onClose={onClose}
    >
      {fileList}
      {plain !== noted && <NotesChoice isIncluded={includesNotes} onChange={setIncludesNotes} />}
      {hasSecret(source) && <p className="warning-note">{t('share.secret')}</p>}
      {link === undefined ? (
        <p className="warning-note">{t('share.long')}</p>
      ) : (
        shared && (
          <>
            <input
              readOnly
              aria-label={t('link')}
              data-id="teach/url"
              value={link}
              onFocus={({ target }) => target.select()}
            />
            <LongLinkNote link={link} />
            <LoopbackNote />
          </>
        )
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
