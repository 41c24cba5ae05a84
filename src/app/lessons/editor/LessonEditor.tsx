import { Check, Download, Link } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { RawFile } from '../../../lessons/decodeFolder.ts';
import { decodeFolder } from '../../../lessons/decodeFolder.ts';
import type { Problem } from '../../../lessons/readDocument.ts';
import { isMarkdown, readLesson } from '../../../lessons/readLesson.ts';
import { CopyButton } from '../../kit/CopyButton.tsx';
import { download } from '../../kit/download.ts';
import { RichText } from '../../kit/RichText.tsx';
import { LINK_MAX, pageAddress } from '../../share/makeShare.ts';
import { encodeText } from '../../link/shareCode.ts';
import { DRAFT } from '../catalogue.ts';
import { FileButton } from '../index/FileButton.tsx';
import { openLesson } from '../player.ts';
import { Problems } from '../Problems.tsx';
import { editLesson, setDraft, useDraft } from './draft.ts';
import { LessonPreview } from './LessonPreview.tsx';
import '../../kit/dialog.css';
import './lessonEditor.css';

/** Height of a line in the text field, px. */
const LINE_PX = 20;

function LinkButton({ text, valid }: { text: string; valid: boolean }) {
  const { t } = useTranslation('lessons');
  const [made, setMade] = useState({ text: '', link: '' });
  useEffect(() => {
    let wanted = valid;
    void encodeText(text).then(
      (code) => wanted && setMade({ text, link: `${pageAddress()}#lesson=${code}` }),
    );
    return () => void (wanted = false);
  }, [text, valid]);
  if (made.link.length > LINK_MAX) return <span className="dim">{t('editor.tooLong')}</span>;
  return (
    <CopyButton text={made.text === text ? made.link : ''} className="btn" dataId="editor/link">
      {(copied) => (
        <>
          {copied ? <Check size={14} aria-hidden /> : <Link size={14} aria-hidden />}
          {t(copied ? 'editor.copied' : 'editor.link')}
        </>
      )}
    </CopyButton>
  );
}

/** A lesson's text beside its preview or its mistakes, with the ways to share it. */
export function LessonEditor({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('lessons');
  const { text, replaced } = useDraft();
  const read = useMemo(() => readLesson(text), [text]);
  const [refused, setRefused] = useState<readonly Problem[]>([]);
  const field = useRef<HTMLTextAreaElement>(null);
  const gutter = useRef<HTMLPreElement>(null);
  const lesson = 'value' in read ? read.value : undefined;
  const problems = 'problems' in read ? read.problems : [];
  const lines = text.split('\n');
  const goTo = (line: number): void => {
    const end = lines.slice(0, line).join('\n').length;
    field.current?.focus();
    field.current?.setSelectionRange(end - (lines[line - 1]?.length ?? 0), end);
    field.current?.scrollTo(0, (line - 5) * LINE_PX);
  };
  const open = (chosen: readonly RawFile[]): void => {
    const files = decodeFolder(chosen);
    setRefused('problems' in files ? files.problems : []);
    if ('value' in files) editLesson(Object.values(files.value)[0]);
  };
  const play = (task: number): void => {
    onClose();
    if (lesson) void openLesson({ course: DRAFT, lesson, source: text }, task);
  };
  return (
    <Dialog.Root open onOpenChange={onClose}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog-overlay" />
        <Dialog.Content className="dialog lesson-editor">
          <Dialog.Title>{t('write')}</Dialog.Title>
          <Dialog.Description className="dim">
            <RichText text={t('editor.about')} />
          </Dialog.Description>
          <div className="lesson-sides">
            <div className="lesson-source" style={{ lineHeight: `${LINE_PX}px` }}>
              <pre ref={gutter} aria-hidden>
                {lines.map((_, i) => i + 1).join('\n')}
                {[...new Set(problems.map((p) => p.line))].map((line) => (
                  <mark key={line} style={{ top: (line - 1) * LINE_PX }}>
                    {line}
                  </mark>
                ))}
              </pre>
              <textarea
                ref={field}
                aria-label={t('editor.text')}
                aria-invalid={!lesson}
                spellCheck={false}
                wrap="off"
                value={text}
                onChange={(e) => setDraft(e.target.value)}
                onScroll={(e) => gutter.current?.scrollTo(0, e.currentTarget.scrollTop)}
              />
            </div>
            <section className="lesson-preview" aria-label={t('editor.preview')}>
              {lesson ? (
                <LessonPreview lesson={lesson} onTry={play} />
              ) : (
                <Problems problems={problems} onLine={goTo} />
              )}
              <details>
                <summary>{t('editor.fields')}</summary>
                {['lesson', 'task', 'step', 'check', 'cel', 'course'].map((id) => (
                  <p key={id}>
                    <RichText text={t(`fields.${id}`)} />
                  </p>
                ))}
              </details>
            </section>
          </div>
          <Problems problems={refused} />
          <footer className="lesson-row">
            <FileButton dataId="editor/open" accept=".yaml,.yml,.md" onFiles={open}>
              {t('open')}
            </FileButton>
            {replaced !== undefined && (
              <button type="button" className="link" onClick={() => editLesson(replaced)}>
                {t('editor.restore')}
              </button>
            )}
            <span className="grow" />
            <LinkButton text={text} valid={lesson !== undefined} />
            <button
              type="button"
              className="btn"
              data-id="editor/save"
              onClick={() =>
                download(`${lesson?.id ?? 'lesson'}.${isMarkdown(text) ? 'md' : 'yaml'}`, text)
              }
            >
              <Download size={14} aria-hidden />
              {t('editor.save')}
            </button>
            <Dialog.Close className="btn">{t('close')}</Dialog.Close>
          </footer>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
