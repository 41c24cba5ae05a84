import { Download } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { RawFile } from '../../../course/lessons/decodeFolder.ts';
import { decodeFolder } from '../../../course/lessons/decodeFolder.ts';
import type { Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import { readExperiment } from '../../../course/lessons/experiment/readExperiment.ts';
import { isCourse } from '../../../course/lessons/course/isCourse.ts';
import { refusal } from '../../../course/lessons/readDocument.ts';
import { fileKindOf } from '../../../course/lessons/fileKindOf.ts';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { ownFileProblems } from '../../../course/lessons/lecture/ownFileProblems.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import type { Problem } from '../../../course/lessons/readDocument.ts';
import { isMarkdown, readLesson } from '../../../course/lessons/readLesson.ts';
import { Button } from '../../base/kit/Button.tsx';
import { Dialog } from '../../base/kit/Dialog.tsx';
import { download } from '../../base/kit/download.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { LongLinkNote } from '../../panels/share/LongLinkNote.tsx';
import { LINK_MAX } from '../../base/link/linkLimit.ts';
import { LoopbackNote } from '../../panels/share/LoopbackNote.tsx';
import { DRAFT } from '../curriculum/catalogue.ts';
import { IncludeExperiment } from './experiment/IncludeExperiment.tsx';
import { FileButton } from '../curriculum/FileButton.tsx';
import { PACKED_MAX } from '../lectures/lectureLink.ts';
import { DraftLink, draftLink } from './DraftLink.tsx';
import { DRAFT_LECTURE } from '../lectures/NamedLecture.ts';
import { openLesson } from '../lessons/player.ts';
import { Problems } from '../curriculum/Problems.tsx';
import { editLesson, setDraft, useLessonDraft } from '../curriculum/draft/draft.ts';
import { useDraftTarget } from './draftTarget.ts';
import { LecturePreview } from './LecturePreview.tsx';
import { LessonPreview } from './LessonPreview.tsx';
import { surveyLecture } from '../../../course/lessons/lecture/surveyLecture.ts';
import { unusedFields } from './unusedFields.ts';
import './lessonEditor.css';

const SlidePreview = late(async () => (await import('./SlidePreview.tsx')).SlidePreview);
const ExperimentPreview = late(
  async () => (await import('./ExperimentPreview.tsx')).ExperimentPreview,
  Loading,
);
const SourcePane = late(async () => (await import('./SourcePane.tsx')).SourcePane, Loading);

/** The paragraphs of the reference, by the kind of file. */
const FIELDS = {
  lesson: ['lesson', 'task', 'step', 'check', 'cel', 'course'],
  lecture: ['lecture', 'lectureStep', 'kinds', 'step', 'check', 'cel'],
  experiment: ['experiment', 'control', 'step', 'check', 'cel'],
} as const;

/** The dialog's title and description, and the heading of the reference. */
const HEADINGS = {
  lesson: ['write', 'editor.about', 'editor.fields'],
  lecture: ['editor.lectureTitle', 'editor.lectureAbout', 'editor.lectureFields'],
  experiment: ['editor.experimentTitle', 'editor.experimentAbout', 'editor.experimentFields'],
} as const;

const READERS = { lesson: readLesson, lecture: readLecture, experiment: readExperiment };

const NONE: readonly Problem[] = [];

/** Esc in the text closes its suggestions or lets Tab leave it. */
function keepForText(e: KeyboardEvent): void {
  if (!(e.target as Element).closest('.monaco-editor')) return;
  // The dialog stays open for a key that is marked as handled.
  e.preventDefault();
}

interface PreviewProps {
  readonly file: Lesson | Lecture;
  readonly source: string;
  readonly onClose: () => void;
}

function Preview({ file, source, onClose }: PreviewProps) {
  if ('tasks' in file) {
    const play = (task: number): void => {
      onClose();
      void openLesson({ course: DRAFT, lesson: file, source }, task);
    };
    return <LessonPreview lesson={file} onTry={play} />;
  }
  const present = async (step: number): Promise<void> => {
    const code = await fetchClicked(() => import('../lectures/lecturePlayer.ts'));
    // A reload of the lecture reads the stored draft.
    setDraft(source);
    onClose();
    code?.openLecture({ name: DRAFT_LECTURE, lecture: file, source }, { step, slide: 0 });
  };
  return <LecturePreview lecture={file} onTry={(step) => void present(step)} />;
}

/** Returns the link of a valid text, '' while it is made, and whether the last one was too long. */
function useLink(text: string, valid: boolean) {
  const [made, setMade] = useState({ text: '', link: '' });
  useEffect(() => {
    if (text.length > PACKED_MAX) return undefined;
    let wanted = valid;
    void draftLink(text).then((link) => wanted && setMade({ text, link }));
    return () => void (wanted = false);
  }, [text, valid]);
  return {
    link: made.text === text ? made.link : '',
    isTooLong: text.length > PACKED_MAX || made.link.length > LINK_MAX,
  };
}

/** Returns the last lecture that was valid with its step at a line, and the warnings of the present file. */
function useSurvey(file: Lesson | Lecture | Experiment | undefined, text: string, line: number) {
  const now = useMemo(() => {
    if (!file || !('chapters' in file)) return undefined;
    const { stepLines, endless } = surveyLecture(file, text);
    return {
      lecture: file,
      stepLines,
      warnings: [...endless, ...ownFileProblems(file, text)],
    };
  }, [file, text]);
  const [last, setLast] = useState(now);
  if (now && now !== last) setLast(now);
  const stepLine = Math.max(...(last?.stepLines.filter((first) => first <= line) ?? []));
  const step = Math.max(0, last?.stepLines.indexOf(stepLine) ?? 0);
  const warnings = useMemo(
    () => (file ? [...(now?.warnings ?? []), ...unusedFields(file, text)] : NONE),
    [now, file, text],
  );
  return { lecture: last?.lecture, step, warnings };
}

/** Saves the draft in the course for which it is written, if there is one. */
function CourseButton({ isValid, onClose }: { isValid: boolean; onClose: () => void }) {
  const target = useDraftTarget();
  const { key, text } = useLessonDraft();
  if (target?.key !== key) return null;
  const save = (): void => {
    onClose();
    target.take(text);
  };
  return (
    <Button look="primary" data-id="editor/to-course" disabled={!isValid} onClick={save}>
      {target.label}
    </Button>
  );
}

/** The text of a lesson, lecture or experiment beside its preview or its mistakes, with the ways to share it. */
export function LessonEditor({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('lessons');
  const { key, text, replaced } = useLessonDraft();
  const kind = fileKindOf(text);
  const read = useMemo(
    () => (isCourse(text) ? refusal('courseInEditor') : READERS[kind](text)),
    [kind, text],
  );
  const [refused, setRefused] = useState(NONE);
  const [reveal, setReveal] = useState<{ line: number }>();
  const file = 'value' in read ? read.value : undefined;
  const problems = 'problems' in read ? read.problems : NONE;
  const [line, onCaret] = useState(1);
  const { lecture, step, warnings } = useSurvey(file, text, line);
  const { link, isTooLong } = useLink(text, file !== undefined);
  const [title, about, fields] = HEADINGS[kind];
  const open = (chosen: readonly RawFile[]): void => {
    const files = decodeFolder(chosen);
    setRefused('problems' in files ? files.problems : []);
    if ('value' in files) editLesson(Object.values(files.value)[0]);
  };
  return (
    <Dialog
      className="lesson-editor"
      title={t(title)}
      about={
        <>
          <RichText text={t(about)} /> <span className="lesson-keys">{t('editor.keys')}</span>
        </>
      }
      onClose={onClose}
      onEscapeKeyDown={keepForText}
    >
      {isTooLong && (
        <p className="as-file" data-id="editor/as-file">
          {t('editor.tooLong')}
        </p>
      )}
      {!isTooLong && <LongLinkNote link={link} />}
      {!isTooLong && <LoopbackNote />}
      <div className="lesson-sides fills" data-kind={kind}>
        <div className="lesson-source">
          <SourcePane {...{ text, problems, warnings, reveal, onCaret }} />
        </div>
        <div className="lesson-beside flex-column">
          {kind === 'lecture' && lecture && <SlidePreview lecture={lecture} step={step} />}
          <section className="lesson-preview" aria-label={t('editor.preview')}>
            <Problems areWarnings problems={warnings} onLine={(at) => setReveal({ line: at })} />
            {file && 'title' in file && <Preview file={file} source={text} onClose={onClose} />}
            <IncludeExperiment problems={problems} />
            <Problems problems={problems} onLine={(at) => setReveal({ line: at })} />
            {kind === 'experiment' && (
              <ExperimentPreview
                key={key}
                experiment={file && 'controls' in file ? file : undefined}
                source={text}
              />
            )}
            <details>
              <summary>{t(fields)}</summary>
              {FIELDS[kind].map((id) => (
                <p key={id}>
                  <RichText text={t(`fields.${id}`)} />
                </p>
              ))}
            </details>
          </section>
        </div>
      </div>
      <Problems problems={refused} />
      <footer>
        <FileButton dataId="editor/open" accept=".yaml,.yml,.md" onFiles={open}>
          {t('open')}
        </FileButton>
        {replaced !== undefined && (
          <Button look="link" onClick={() => editLesson(replaced)}>
            {t('editor.restore')}
          </Button>
        )}
        <span className="grow" />
        {!isTooLong && <DraftLink text={text} link={link} />}
        <Button
          look={isTooLong ? 'primary' : 'outlined'}
          icon={Download}
          data-id="editor/save"
          onClick={() => download(`${file?.id ?? kind}.${isMarkdown(text) ? 'md' : 'yaml'}`, text)}
        >
          {t('editor.save')}
        </Button>
        <CourseButton isValid={file !== undefined} onClose={onClose} />
        <Button onClick={onClose}>{t('close')}</Button>
      </footer>
    </Dialog>
  );
}
