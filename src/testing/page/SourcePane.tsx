import type { ChangeEvent } from 'react';

/** Stands in for the Monaco editor in which teachers write their files. */
export function SourcePane({ text }: { text: string }) {
  const edit = async ({ target: { value } }: ChangeEvent<HTMLTextAreaElement>): Promise<void> => {
    // This module outlives a page, whose store is loaded anew each time.
    const { setDraft } = await import('../../app/page/curriculum/draft/draft.ts');
    setDraft(value);
  };
  return <textarea aria-label="Lesson file" value={text} onChange={(event) => void edit(event)} />;
}
