import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { literal } from '../../../../protocol/markup.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useDraft } from '../../../base/stores/draftStore.ts';
import { showEditor, useEditor } from '../../../base/stores/editorStore.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import { useUnapplied } from '../text/unapplied.ts';
import { setChangesOpen, useChangesOpen } from './changesOpen.ts';
import { isWritten } from '../apply/outcomeOf.ts';
import { useDraftDetails } from './draftDetails.ts';
import { draftSentence } from './draftSentence.ts';

function toggleChanges(): void {
  flushSync(() => {
    showEditor();
    setChangesOpen(!useChangesOpen.getState());
  });
  document.querySelector<HTMLElement>('[data-id="editor/changes"] button')?.focus();
}

/** Says what Apply would do, or why there is no draft. */
export function DraftText() {
  const { t } = useTranslation('draft');
  const { draft, noDraft, isUpdating } = useDraft();
  const details = useDraftDetails();
  const sentence = (): string => {
    if (isUpdating) return t('updating');
    if (noDraft) return t(`none.${noDraft.why}`, { message: literal(noDraft.message ?? '') });
    return details && draft ? draftSentence(details, draft, t) : '';
  };
  return <RichText text={sentence()} />;
}

/** The caption of a draft. */
export function DraftCaption() {
  const { t } = useTranslation('draft');
  const details = useDraftDetails();
  const isOpen = useChangesOpen();
  const active = useEditor((state) => state.active);
  const project = useProject();
  const hasOthers = useUnapplied(({ files }) => files.some((id) => id !== active));
  return (
    <>
      <output data-id="caption" data-owner="draft">
        <DraftText />
        {details && hasOthers && !project && ` ${t('onlyThisFile')}`}
      </output>
      {details?.run.applied.some(isWritten) && (
        <Button look="link" data-id="button/changes" aria-expanded={isOpen} onClick={toggleChanges}>
          {t('changes')}
        </Button>
      )}
    </>
  );
}
