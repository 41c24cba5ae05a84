import type { ChangeEvent } from 'react';

/** Stands in for the Monaco editor in which teachers write their files. */
export function SourcePane({ text }: { text: string }) {
  const edit = async ({ target: { value } }: ChangeEvent<HTMLTextAreaElement>): Promise<void> => {
    // Each page has a new store, but this mock is loaded only once.
    const { setDraft } = await import('../../../app/page/curriculum/draft/draft.ts');
    setDraft(value);
  };
  return <textarea aria-label="Lesson file" value={text} onChange={(event) => void edit(event)} />;
}
