import { useTranslation } from 'react-i18next';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { useCloseWhenRead } from '../../../base/kit/closeWhenRead.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { keepBoth, replaceOriginal } from '../../../base/documents/chooseCopy.ts';
import { dismissCopies, showNotice, useCopies } from '../../../base/documents/copyStore.ts';
import { useDocuments } from '../../../base/documents/documents.ts';
import { originalOf } from '../../../base/documents/importDocuments.ts';
import type { SavedDocument } from '../../../base/documents/SavedDocument.ts';
import { slotOf } from '../../../base/documents/SavedDocument.ts';
import './copyQuestion.css';

const CHOICES = ['undo', 'switch', 'merge', 'backup'] as const;

/** What these notices can undo is in the trash too. Those about a learner's progress are warnings. */
const ONLY_INFORM = new Set(['replaced', 'updated', 'outdated', 'ownCourse']);

async function replace(copy: SavedDocument): Promise<void> {
  const kinds = await fetchClicked(handedIn().loadDocumentKinds);
  if (kinds) replaceOriginal(copy, kinds);
}

/** Drafts and notes have no title that the user gave them. */
function sentenceFor({ kind, name }: SavedDocument, original: SavedDocument): 'namesake' | 'added' {
  return kind === 'draft' || kind === 'notes' || name === original.name ? 'namesake' : 'added';
}

interface Props {
  /** It is a part of a dialog rather than a toast. */
  readonly isInline?: boolean;
  /** Is called before a button disappears with the focus. */
  readonly onAnswer?: () => void;
}

/** Says what an import has done. If it added a document beside another with its id, offers to replace that one. */
export function CopyQuestion({ isInline = false, onAnswer }: Props) {
  const { t } = useTranslation('copies');
  const { asked, notice } = useCopies();
  const documents = useDocuments();
  const copy = asked
    .flatMap((slot) => documents.find((one) => slotOf(one) === slot) ?? [])
    .find(originalOf);
  const news = !isInline && notice && ONLY_INFORM.has(notice.is) && notice;
  const ref = useCloseWhenRead<HTMLDivElement>(news, () => showNotice(undefined));
  if (!copy && !notice) return null;
  const named = (name: string): string => name || t('untitled');
  const answer = (act: () => void) => (): void => {
    onAnswer?.();
    act();
  };
  const actions = { ...notice?.choices, undo: notice?.undo };
  const choices = CHOICES.filter((choice) => actions[choice]);
  const choose = (act: () => void) =>
    answer(() => {
      showNotice(undefined);
      act();
    });
  const original = copy && originalOf(copy)!;
  return (
    <div
      ref={ref}
      className={`copy-question flex-row ${isInline ? '' : 'toast'}`}
      data-id="notice/copy"
    >
      <div className="flex-column grow">
        <p role="alert">
          {notice
            ? t(notice.is, { name: named(notice.name) })
            : t(sentenceFor(copy!, original!), {
                name: named(copy!.name),
                original: named(original!.name),
              })}
          {!notice && copy!.kind === 'course' && ` ${t('separateProgress')}`}
          {notice?.remark && ` ${t(notice.remark)}`}
        </p>
        {choices.length > 0 && (
          <p className="flex-wrap">
            {choices.map((choice) => (
              <Button key={choice} onClick={choose(actions[choice]!)}>
                {t(choice)}
              </Button>
            ))}
          </p>
        )}
        {!notice && (
          <p className="flex-wrap">
            <Button onClick={answer(() => void replace(copy!))}>{t('replace')}</Button>
            <Button look="primary" onClick={answer(() => keepBoth(copy!))}>
              {t('keepBoth')}
            </Button>
          </p>
        )}
      </div>
      <CloseButton
        size="small"
        label={t('dismiss')}
        onClick={answer(notice ? () => showNotice(undefined) : dismissCopies)}
      />
    </div>
  );
}
