import { FlaskConical } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { withFile } from '../../../../course/lessons/lecture/withFile.ts';
import type { Problem } from '../../../../course/lessons/readDocument.ts';
import { findDocument, useDocuments } from '../../../base/documents/documents.ts';
import { contentOf } from '../../../base/documents/kinds.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { setDraft, useLessonDraft } from '../../curriculum/draft/draft.ts';

/** Offers to copy one of the user's experiments into the lecture draft that names it. */
export function IncludeExperiment({ problems }: { problems: readonly Problem[] }) {
  const { t } = useTranslation('lessons');
  const id = problems.find(({ code }) => code === 'notInLecture')?.detail ?? '';
  const source = useDocuments(() => contentOf(findDocument('experiment', id)));
  if (source === undefined) return null;
  return (
    <div className="flex-wrap">
      <Button
        icon={FlaskConical}
        data-id="editor/include"
        onClick={() => setDraft(withFile(useLessonDraft.getState().text, id, source))}
      >
        {t('includeExperiment', { id })}
      </Button>
    </div>
  );
}
