import { late } from '../../../base/kit/late.tsx';
import { useCaretEditor } from './caretEditor.ts';

const MatchRow = late(async () => (await import('./MatchRow.tsx')).MatchRow);

/** Marks what must match the value at the caret. Its code loads once the user has placed the caret. */
export function Matches() {
  const editor = useCaretEditor((state) => state.editor);
  return editor && <MatchRow editor={editor} />;
}
