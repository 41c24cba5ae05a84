import { useMemo, useState } from 'react';
import { NotesChoice } from './NotesChoice.tsx';
import { withoutLectureNotes } from './sharedMaterial.ts';

/** Returns a text as it is shared, and for a lecture with speaker notes the checkbox that includes them. */
export function useSharedNotes(whole: string) {
  const [isIncluded, setIncluded] = useState(false);
  const plain = useMemo(() => withoutLectureNotes(whole), [whole]);
  return {
    source: isIncluded ? whole : plain,
    notesChoice: plain !== whole && <NotesChoice isIncluded={isIncluded} onChange={setIncluded} />,
  };
}
