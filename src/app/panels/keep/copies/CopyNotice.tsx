import { late } from '../../../base/kit/late.tsx';
import { useCopies } from '../../../base/documents/copyStore.ts';

const CopyQuestion = late(async () => (await import('./CopyQuestion.tsx')).CopyQuestion);

/** Loads the question about documents with the same id when there is one to ask. */
export function CopyNotice() {
  const isShown = useCopies(({ asked, notice }) => asked.length > 0 || !!notice);
  return isShown && <CopyQuestion />;
}
