import { Pencil, Presentation } from 'lucide-react';
import type { MouseEvent } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ManualLink } from '../../base/kit/ManualLink.tsx';
import { lectureOutline, secondsOf } from '../../../course/lessons/lecture/outline.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import { editLesson } from '../curriculum/draft/draft.ts';
import { ContinueDraft } from './ContinueDraft.tsx';
import EXAMPLE from './exampleLecture.yaml?raw';
import { LessonText } from '../curriculum/LessonText.tsx';
import { Button } from '../../base/kit/Button.tsx';
import { isRevisable, removeLecture, reviseLecture } from '../recorder/recordingStore.ts';
import type { LectureEntry } from '../lectures/lectureList.ts';
import { useLectures } from '../lectures/lectureList.ts';
import { isOwn } from '../lectures/NamedLecture.ts';
import { lectureAddress } from '../lectures/lectureLink.ts';
import { openLecture, printLecture } from '../lectures/lecturePlayer.ts';
import { LectureTitle } from '../lectures/LectureTitle.tsx';
import { record, RecordButton } from './RecordButton.tsx';
import { CourseLink } from '../curriculum/bar/CourseLink.tsx';
import '../lectures/lecturesPage.css';

function Card({ entry, onRemove }: { entry: LectureEntry; onRemove: () => void }) {
  const { t } = useTranslation(['lecture', 'recording']);
  const { name, lecture, source } = entry;
  const { about, language, chapters } = lecture;
  const open = (e: MouseEvent): void => {
    if (e.ctrlKey || e.metaKey || e.shiftKey) return;
    e.preventDefault();
    openLecture(entry);
  };
  const wasRecorded = useMemo(() => isRevisable(entry), [entry]);
  const revise = (): void => {
    reviseLecture(entry);
    record();
  };
  const minutes = Math.ceil(secondsOf(chapters) / 60);
  return (
    <li className="flex-column surface">
      <a
        className="list-row side-text"
        href={lectureAddress({ lecture: name })}
        data-id={`lecture/${name}`}
        onClick={open}
      >
        <Presentation size={20} aria-hidden />
        <b>
          <LectureTitle entry={entry} />
        </b>
        <span>
          <LessonText text={about} language={language} />
        </span>
      </a>
      <p className="flex-wrap side-text">
        <span className="grow dim">
          {t('index.facts', { minutes, slides: lectureOutline(lecture).at(-1)!.last })}
        </span>
        <CourseLink
          className="link"
          href={lectureAddress({ lecture: name, read: '1' })}
          data-id={`read/${name}`}
        >
          {t('index.read')}
        </CourseLink>
        {wasRecorded && (
          <Button look="link" data-id="lecture/revise" onClick={revise}>
            {t('recording:revise')}
          </Button>
        )}
        <Button look="link" onClick={() => printLecture(entry)}>
          {t('index.handout')}
        </Button>
        <Button look="link" onClick={() => editLesson(source)}>
          {t('index.edit')}
        </Button>
        {isOwn(entry) && (
          <Button look="link" onClick={onRemove}>
            {t('index.remove')}
          </Button>
        )}
      </p>
    </li>
  );
}

/** The built-in lectures and those that the visitor has opened. */
export function LecturesPage() {
  const { t } = useTranslation('lecture');
  const [removed, setRemoved] = useState<readonly { title: string; restore: () => void }[]>([]);
  const last = removed.at(-1);
  const remove = (entry: LectureEntry): void =>
    setRemoved([
      ...removed,
      { title: plainTitle(entry.lecture.title), restore: removeLecture(entry) },
    ]);
  const restore = (): void => {
    last?.restore();
    setRemoved(removed.slice(0, -1));
  };
  return (
    <>
      <header>
        <h3>{t('index.title')}</h3>
        <p className="dim">{t('index.about')}</p>
      </header>
      <ul className="lecture-cards spaced">
        {useLectures().map((entry) => (
          <Card key={entry.name} entry={entry} onRemove={() => remove(entry)} />
        ))}
      </ul>
      <p className="flex-wrap">
        <RecordButton />
        <Button icon={Pencil} data-id="lecture/write" onClick={() => editLesson(EXAMPLE)}>
          {t('index.write')}
        </Button>
        <ContinueDraft kind="lecture" />
        <ManualLink page="lectures" hasText />
        <output>{last && t('index.removed', { title: last.title })}</output>
        {last && (
          <Button look="link" onClick={restore}>
            {t('index.restore')}
          </Button>
        )}
      </p>
    </>
  );
}
