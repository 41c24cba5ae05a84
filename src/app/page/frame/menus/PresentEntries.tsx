import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { classItems } from '../../../../course/lessons/course/itinerary.ts';
import { documentsOf, useDocuments } from '../../../base/documents/documents.ts';
import { contentOf } from '../../../base/documents/kinds.ts';
import { loadDocuments } from '../../../base/documents/loadDocuments.ts';
import { useOpenItem } from '../../../base/item/itemStore.ts';
import { isInFrame } from '../../../base/item/OpenItem.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { MenuBody } from '../../../base/kit/MenuBody.tsx';
import type { MenuState } from '../../../base/kit/MenuButton.tsx';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { queryParameters } from '../../../base/link/address.ts';
import { siblingUrl } from '../../../base/link/experimentUrl.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { presentChapter } from '../../course/presentChapter.ts';
import { itemKeyOf } from '../../curriculum/bar/itemKey.ts';
import { usePosition } from '../../curriculum/bar/usePosition.ts';
import { useCurrentCourse } from '../../curriculum/courses.ts';
import { useProgress } from '../../curriculum/progress.ts';
import { ownName } from '../../lectures/NamedLecture.ts';
import { useRecording } from '../../recorder/useRecording.ts';
import { present } from '../presenting.tsx';

function openItemKey(): string {
  const query = queryParameters(window.location.search);
  const kind = (['lecture', 'experiment', 'lesson'] as const).find((name) => query.has(name));
  return kind ? itemKeyOf(kind, query.get(kind)!) : '';
}

/** Offers the chapter of the open item, or else the one that was last opened, or else the first. */
function useChapterEntries(): readonly MenuEntry[] {
  const { t } = useTranslation('menus');
  const position = usePosition(openItemKey());
  const current = useCurrentCourse();
  const place = useProgress((progress) => progress.place);
  const { course, chapter } = position ?? {
    course: current,
    chapter: current.chapters.find(({ id }) => id === place?.chapter) ?? current.chapters[0],
  };
  if (!chapter || classItems(chapter).length === 0) return [];
  const number = course.chapters.indexOf(chapter) + 1;
  return [
    {
      id: 'present/chapter',
      label: position ? t('thisChapter') : t('chapter', { number }),
      hint: plainTitle(chapter.title),
      act: () => presentChapter(course, chapter),
    },
  ];
}

async function presentRecording(): Promise<void> {
  await (await fetchClicked(() => import('../../recorder/openRecording.ts')))?.presentRecording(0);
}

function moveTo(parameters: Readonly<Record<string, string>>): void {
  void handedIn().moveTo(siblingUrl(parameters));
}

/** Offers the lecture that is being recorded, or else the user's newest one. */
function useSlidesEntry(): MenuEntry {
  const { t } = useTranslation('menus');
  const recording = useRecording((state) => state.recording);
  const hasStrip = useOpenItem(({ item }) => isInFrame(item));
  const newest = useDocuments(() =>
    documentsOf('lecture').findLast((lecture) => contentOf(lecture) !== undefined),
  );
  useEffect(() => {
    void loadDocuments();
  }, []);
  const entry = { id: 'present/slides', label: t('mySlides') };
  // Its last slide or text may not be stored yet.
  if (hasStrip && recording?.slides.length)
    return { ...entry, hint: plainTitle(recording.title), act: () => void presentRecording() };
  return {
    ...entry,
    hint: newest?.name ?? t('noSlides'),
    disabled: !newest,
    act: () => newest && moveTo({ lecture: ownName(newest.key) }),
  };
}

interface Props extends MenuState {
  readonly onArticle: (() => void) | undefined;
}

/** What can be presented: this screen, a chapter, the user's slides, or another lecture. */
export function PresentEntries({ onArticle, ...state }: Props) {
  const { t } = useTranslation('menus');
  const chapter = useChapterEntries();
  const slides = useSlidesEntry();
  const entries = (): readonly MenuEntry[] => [
    {
      id: 'present/screen',
      label: t(onArticle ? 'thisArticle' : 'thisScreen'),
      act: onArticle ?? present,
    },
    ...chapter,
    slides,
    {
      id: 'present/lectures',
      label: t('otherLectures'),
      apart: true,
      act: () => moveTo({ panel: 'lessons', section: 'lectures' }),
    },
  ];
  return <MenuBody {...state} entries={entries} />;
}
