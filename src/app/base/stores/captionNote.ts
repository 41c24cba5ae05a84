import { create } from 'zustand';
import type { Finding } from '../../../protocol/problems.ts';

/** The problem or the cell that the user went to. The caption shows it instead of the story. */
interface CaptionNote extends Partial<Pick<Finding, 'tone'>> {
  /** A problem's number. */
  readonly n?: number;
  readonly text: string;
}

export const useCaptionNote = create<CaptionNote | undefined>(() => undefined);

/** Shows a note in the caption. The returned function removes it, unless another has replaced it. */
export function showCaptionNote(note: CaptionNote): () => void {
  useCaptionNote.setState(note, true);
  return () => useCaptionNote.setState((now) => (now === note ? undefined : now), true);
}
