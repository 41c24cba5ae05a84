import { Check, Link } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fileKindOf } from '../../../course/lessons/fileKindOf.ts';
import { Button } from '../../base/kit/Button.tsx';
import { CopyButton } from '../../base/kit/CopyButton.tsx';
import { Dialog } from '../../base/kit/Dialog.tsx';
import { encodeText } from '../../base/link/shareCode.ts';
import { choiceOf, NO_EDITS } from '../../panels/share/Choice.ts';
import { LoopbackNote } from '../../panels/share/LoopbackNote.tsx';
import { pageAddress } from '../../panels/share/makeShare.ts';
import { usePacked } from '../../panels/share/usePacked.ts';
import { sharedMaterial } from '../recorder/sharing/sharedMaterial.ts';
import { useSharedMaterial } from '../recorder/sharing/useSharedMaterial.tsx';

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

function FilesDialog({ text, onClose }: { text: string; onClose: () => void }) {
  const { t } = useTranslation('lessons');
  const { shared, fileList } = useSharedMaterial(useMemo(() => [text], [text]));
  const link = usePacked(shared?.[0] ?? '', draftLink);
  return (
    <Dialog title={t('editor.link')} onClose={onClose}>
      {fileList}
      <LoopbackNote />
      <footer>
        <LinkButton link={link} />
        <Button onClick={onClose}>{t('close')}</Button>
      </footer>
    </Dialog>
  );
}

/** Copies the `link` of a draft, unless the user must first decide about its private files. */
export function DraftLink({ text, link }: { text: string; link: string }) {
  const { t } = useTranslation('lessons');
  const [isChoosing, setChoosing] = useState(false);
  const mustChoose = useMemo(() => {
    const { files, history } = sharedMaterial(link ? [text] : []);
    return choiceOf(files, history, NO_EDITS).history === 'undecided';
  }, [text, link]);
  if (!mustChoose) return <LinkButton link={link} />;
  return (
    <>
      <Button icon={Link} aria-haspopup="dialog" onClick={() => setChoosing(true)}>
        {t('editor.link')}
      </Button>
      {isChoosing && <FilesDialog text={text} onClose={() => setChoosing(false)} />}
    </>
  );
}
