import { useTranslation } from 'react-i18next';
import { fileKindOf } from '../../../course/lessons/fileKindOf.ts';
import { useDocuments } from '../../base/documents/documents.ts';
import { contentOf } from '../../base/documents/kinds.ts';
import { Button } from '../../base/kit/Button.tsx';
import { editLesson } from '../curriculum/draft/draft.ts';

/** Opens the draft of a kind that was edited last, if there is one. Saved work lists the others. */
export function ContinueDraft({ kind }: { kind: 'lecture' | 'experiment' }) {
  const { t } = useTranslation('lessons');
  const text = useDocuments()
    .flatMap((document) => (document.kind === 'draft' && contentOf(document)) || [])
    .findLast((draft) => fileKindOf(draft) === kind);
  if (text === undefined) return null;
  return (
    <Button data-id={`${kind}s/draft`} onClick={() => editLesson(text)}>
      {t('editor.continue')}
    </Button>
  );
}
