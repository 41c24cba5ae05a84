import i18next from 'i18next';
import { Download } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { lectureOutline } from '../../../../course/lessons/lecture/outline.ts';
import { isOpen } from '../../../base/item/itemStore.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { CopyButton } from '../../../base/kit/CopyButton.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { download } from '../../../base/kit/download.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { fragmentParameters, queryParameters } from '../../../base/link/address.ts';
import { articleFile } from '../../../base/link/articleFile.ts';
import { DESTINATIONS } from '../../../base/link/destinations.ts';
import { LoopbackNote } from '../../../panels/share/LoopbackNote.tsx';
import { pageAddress } from '../../../panels/share/makeShare.ts';
import { usePacked } from '../../../panels/share/usePacked.ts';
import { knownCourses } from '../../curriculum/progressFile.ts';
import { useSharedMaterial } from './useSharedMaterial.tsx';
import { useSharedNotes } from './useSharedNotes.tsx';
import { builtInLectureSource } from '../../lectures/builtInLecture.ts';
import type { NamedLecture } from '../../lectures/NamedLecture.ts';
import { isOfCourse } from '../../lectures/NamedLecture.ts';
import { isPrivate, lectureFragment, slideUrl } from '../../lectures/lectureLink.ts';
import { useOpenLecture } from '../../lectures/lecturePlayer.ts';

async function save({ name, lecture }: NamedLecture, source: string | undefined): Promise<void> {
  const text = source ?? (await fetchClicked(() => builtInLectureSource(name)));
  if (text !== undefined) download(`${lecture.id}.yaml`, text);
}

/** Returns the URL of a built-in article's HTML page, at the passage that the page's URL names. */
function articlePageUrl({ name, lecture }: NamedLecture): string {
  const url = new URL(articleFile(name, i18next.language), pageAddress());
  const query = queryParameters(window.location.search);
  const step = query.get('step');
  if (step && step !== lectureOutline(lecture)[0]!.step.id) url.hash = `step=${step}`;
  for (const known of [...DESTINATIONS.article.parameters, 'lang']) query.delete(known);
  url.search = String(query);
  return url.href;
}

/** Returns the page's URL as others need it, or '' until a private lecture has its `fragment`. */
function linkTo(entry: NamedLecture, fragment = ''): string {
  const { search, hash } = window.location;
  // The development server has no such pages.
  if (entry.source === undefined && isOpen('articleOnScreen') && !import.meta.hot)
    return articlePageUrl(entry);
  if (isPrivate(entry)) {
    const step = fragmentParameters(hash).get('step') ?? queryParameters(search).get('step');
    const url = new URL(slideUrl(entry.name, step ?? '', fragment));
    return fragment && pageAddress() + url.search + url.hash;
  }
  const course = knownCourses().find(({ key }) => entry.name.startsWith(`${key}/`));
  const query = course ? search.replace(`=${course.key}/`, `=${course.id}/`) : search;
  return pageAddress() + query + hash;
}

/** Shares the open slide as a link, or its lecture as a file. */
export function SlideLinkDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('lecture');
  const open = useOpenLecture();
  const own =
    open && (isPrivate(open.entry) || isOfCourse(open.entry)) ? open.entry.source : undefined;
  const { shared, fileList } = useSharedMaterial(useMemo(() => (own ? [own] : []), [own]));
  const { source, notesChoice } = useSharedNotes(shared?.[0] ?? '');
  const fragment = usePacked(source, lectureFragment);
  if (!open) return null;
  const { entry } = open;
  const isTooLarge = isPrivate(entry) && (open.isTooLarge === true || fragment === undefined);
  const isArticle = isOpen('articleOnScreen');
  const leadsTo = isArticle ? 'share.opensArticle' : 'share.opens';
  const opens = isOfCourse(entry) ? 'share.needsCourse' : leadsTo;
  const about = isPrivate(entry) ? 'share.contains' : opens;
  return (
    <Dialog
      title={t(isArticle ? 'share.article' : 'share.title')}
      about={t(isTooLarge ? 'share.tooLarge' : about)}
      onClose={onClose}
    >
      {fileList}
      {notesChoice}
      {!isTooLarge && <LoopbackNote />}
      <footer>
        <Button
          look={isTooLarge ? 'primary' : 'outlined'}
          icon={Download}
          disabled={!shared}
          onClick={() => void save(entry, source || entry.source)}
        >
          {t('share.save')}
        </Button>
        {!isTooLarge && (
          <CopyButton text={linkTo(entry, fragment)} className="btn primary">
            {(copied) => t(copied ? 'share.copied' : 'share.copy')}
          </CopyButton>
        )}
      </footer>
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
