import { create } from 'zustand';
import type { Finding } from '../../../protocol/problems.ts';

/** The problem or the cell that the user went to. The caption shows it instead of the story. */
interface CaptionNote extends Partial<Pick<Finding, 'tone'>> {
  /** A problem's number. */
  readonly n?: number;
  readonly text: string;
}

export const useCaptionNote = create<CaptionNote | undefined>(() => undefined);
