import { Check, Link } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fileKindOf } from '../../../course/lessons/fileKindOf.ts';
import { Button } from '../../base/kit/Button.tsx';
import { CopyButton } from '../../base/kit/CopyButton.tsx';
import { Dialog } from '../../base/kit/Dialog.tsx';
import { encodeText } from '../../base/link/shareCode.ts';
import { LoopbackNote } from '../../panels/share/LoopbackNote.tsx';
import { pageAddress } from '../../panels/share/makeShare.ts';
import { usePacked } from '../../panels/share/usePacked.ts';
import { hasPrivateFiles, withoutLectureNotes } from '../recorder/sharing/sharedMaterial.ts';
import { useSharedMaterial } from '../recorder/sharing/useSharedMaterial.tsx';
import { useSharedNotes } from '../recorder/sharing/useSharedNotes.tsx';

/** Returns the link that contains a lesson, a lecture or an experiment. */
export async function draftLink(text: string): Promise<string> {
  return `${pageAddress()}#${fileKindOf(text)}=${await encodeText(text)}`;
}

function LinkButton({ link }: { link: string }) {
  const { t } = useTranslation('lessons');
  return (
    <CopyButton text={link} dataId="editor/link">
      {(copied) => (
        <>
          {copied ? <Check size={14} aria-hidden /> : <Link size={14} aria-hidden />}
          {t(copied ? 'editor.copied' : 'editor.link')}
        </>
      )}
    </CopyButton>
  );
}

function ChoiceDialog({ text, onClose }: { text: string; onClose: () => void }) {
  const { t } = useTranslation('lessons');
  const { shared, fileList } = useSharedMaterial(useMemo(() => [text], [text]));
  const { source, notesChoice } = useSharedNotes(shared?.[0] ?? '');
  const link = usePacked(source, draftLink);
  return (
    <Dialog title={t('editor.link')} onClose={onClose}>
      {fileList}
      {notesChoice}
      <LoopbackNote />
      <footer>
        <LinkButton link={link} />
        <Button onClick={onClose}>{t('close')}</Button>
      </footer>
    </Dialog>
  );
}

/** Copies the `link` of a draft, unless the user must first decide about its private files or speaker notes. */
export function DraftLink({ text, link }: { text: string; link: string }) {
  const { t } = useTranslation('lessons');
  const [isChoosing, setChoosing] = useState(false);
  const mustChoose = useMemo(
    () => link !== '' && (hasPrivateFiles(text) || withoutLectureNotes(text) !== text),
    [text, link],
  );
  if (!mustChoose) return <LinkButton link={link} />;
  return (
    <>
      <Button icon={Link} aria-haspopup="dialog" onClick={() => setChoosing(true)}>
        {t('editor.link')}
      </Button>
      {isChoosing && <ChoiceDialog text={text} onClose={() => setChoosing(false)} />}
    </>
  );
}
