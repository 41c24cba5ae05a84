import { useEffect } from 'react';
import { LessonEditor } from '../../authoring/LessonEditor.tsx';
import { useLessonDraft } from '../../curriculum/draft/draft.ts';
import { recognizeDraft } from './ownItems.ts';

/** The lesson editor, which can save a correction in the course however the item was opened. */
export function ItemEditor({ onClose }: { onClose: () => void }) {
  const key = useLessonDraft((draft) => draft.key);
  useEffect(() => {
    recognizeDraft(key);
  }, [key]);
  return <LessonEditor onClose={onClose} />;
}
